using Confluent.Kafka;
using KafkaChaos.Histories;

namespace KafkaChaos.Extensions.Survey;

/// <summary>What a survey asks about one subject.</summary>
/// <param name="Subject">As the history has it.</param>
/// <param name="Name">The broker or the topic; null for the other subjects.</param>
/// <param name="AskAsync">Asks once. It throws if there is no answer. That something is gone is an answer.</param>
internal sealed record SurveyQuestion(
    SurveySubject Subject, string? Name, Func<IAdminClient, CancellationToken, Task<SurveyValues>> AskAsync)
{
    public static TimeSpan RequestTimeout { get; } = TimeSpan.FromSeconds(15);
}

/// <summary>Collects the values of a <see cref="SurveyAnswer"/>.</summary>
internal sealed class SurveyValues
{
    public const string Accepted = "accepted";
    public const string Refused = "refused";

    private readonly Dictionary<string, string> _values = [];
    private readonly Dictionary<string, string> _inherited = [];
    private readonly List<string> _stated = [];

    /// <summary>The keys that must have a value, and have none.</summary>
    public IEnumerable<string> Absent => _stated.Except(_values.Keys);

    /// <summary>Adds a value that must stay as it is; null if the cluster lacks it.</summary>
    public SurveyValues AddStated(string key, object? value)
    {
        _stated.Add(key);
        return value is null ? this : Add(key, value, null);
    }

    /// <summary>Adds a value that follows a stated setting of the brokers, or without one, a default.</summary>
    public SurveyValues Add(string key, object value, string? brokerSetting)
    {
        _values[key] = FormattableString.Invariant($"{value}");
        if (brokerSetting is not null)
        {
            _inherited[key] = brokerSetting;
        }

        return this;
    }

    public SurveyAnswer AnswerTo(SurveyQuestion question) =>
        new(question.Subject, question.Name) { Values = _values, Stated = _stated, Inherited = _inherited };
}
