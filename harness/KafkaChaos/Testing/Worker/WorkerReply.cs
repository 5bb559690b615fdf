using System.Text.Json;
using KafkaChaos.Clusters;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos;

/// <summary>The answer to a <see cref="WorkerOrder"/>. It has a value, or the parts of one exception.</summary>
internal sealed record WorkerReply(int Id)
{
    /// <summary>Begins its line. Any other line of the worker is progress, which has no control characters.</summary>
    public const char Mark = '\u001e';

    public JsonElement? Value { get; init; }

    public IReadOnlyList<Problem>? Problems { get; init; }

    public IReadOnlyList<string>? Environment { get; init; }

    public Unavailable? Unavailable { get; init; }

    public string? FileError { get; init; }

    public string? Bug { get; init; }

    public static WorkerReply Of(int id, Exception failure) => failure switch
    {
        ScenarioException invalid => new(id) { Problems = invalid.Problems },
        EnvironmentException lack => new(id)
        {
            Environment = [lack.What, lack.Where, lack.Seen, lack.Expected, lack.Remedy],
            Unavailable = lack.Unavailable,
        },
        IOException or UnauthorizedAccessException => new(id) { FileError = failure.Message },
        _ => new(id) { Bug = StepAnswer.OfBug(failure).Error },
    };

    public string ToLine() => Mark + JsonSerializer.Serialize(this);

    /// <summary>Returns the value, or throws what the worker caught.</summary>
    public T Unwrap<T>() => this switch
    {
        { Value: { } value } => value.Deserialize<T>()!,
        { Problems: { } problems } => throw new ScenarioException(problems),
        { Environment: [var what, var where, var seen, var expected, var remedy] } =>
            throw new EnvironmentException(what, where, seen, expected, remedy) { Unavailable = Unavailable },
        { FileError: { } message } => throw new IOException(message),
        _ => throw new InvalidOperationException(Bug),
    };
}
