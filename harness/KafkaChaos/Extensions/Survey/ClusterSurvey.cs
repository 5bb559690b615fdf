using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Workloads;

namespace KafkaChaos.Extensions.Survey;

/// <summary>Asks the cluster the same questions before an upgrade and after each stage, and records the answers.</summary>
/// <param name="cluster">Whose upgrade is rehearsed.</param>
/// <param name="setup">Has the sample topics, and what the stages change.</param>
/// <param name="timeout">How long a question may stay without an answer.</param>
/// <param name="recorder">Gets the answers.</param>
internal sealed class ClusterSurvey(ICluster cluster, RehearsalSetup setup, TimeSpan timeout, Recorder recorder)
    : IAsyncDisposable
{
    // A broker answers one request of a connection at a time, so hundreds at once would time out in the queue.
    private const int MaxInFlight = 8;

    private static readonly TimeSpan MinTimeout = TimeSpan.FromSeconds(1);

    private readonly List<SurveyQuestion> _questions = [];
    private readonly Dictionary<SurveyQuestion, SurveyAnswer> _first = [];
    private SampleSession? _session;

    // An ensemble without brokers never needs them.
    private EffectiveSettings BrokerSettings => field ??= new(cluster);

    /// <summary>Creates what an upgrade could lose, and takes the first survey.</summary>
    /// <exception cref="EnvironmentException">The cluster refused a sample topic or its records.</exception>
    /// <exception cref="WaitException">It did not take one of the other samples.</exception>
    public async Task BeginAsync(CancellationToken cancellationToken)
    {
        using var admin = Connect();
        if (admin is not null)
        {
            await CreateInKafkaAsync(admin, cancellationToken);
        }

        if (setup.Ensemble is { } ensemble)
        {
            _questions.Add(await new SampleZnodes(cluster, ensemble).CreateAsync(timeout, cancellationToken));
        }

        if (setup.Ensemble is { AllowsEphemerals: true })
        {
            _session = new(cluster);
            _questions.Add(await _session.CreateAsync(timeout, cancellationToken));
        }

        var answers = await AskAllAsync(_questions, admin, cancellationToken);
        recorder.Record(new ClusterSurveyed(null, answers, []) { At = recorder.Now });
    }

    /// <summary>Asks again, after the steps that were taken so far.</summary>
    public async Task RepeatAsync(IReadOnlyList<Step> taken, CancellationToken cancellationToken)
    {
        using var admin = Connect();
        if (admin is not null && ClusterSurveyed.RollsBack(taken[^1]))
        {
            _questions.Add(await CreateAfterRollbackAsync(taken.Count, admin, cancellationToken));
        }

        var due = _questions.FindAll(question => ClusterSurveyed.Asks(question.Subject, taken));
        var changes = await AskAllAsync(due, admin, cancellationToken);
        var ofSteps = taken.SelectMany(step => (step.Options as FaultOptions.Replacement)?.Settings?.Keys ?? []);
        var excused = setup.StageChanges.Union(ofSteps);
        recorder.Record(new ClusterSurveyed(taken.Count - 1, [.. changes], [.. excused]) { At = recorder.Now });
    }

    public ValueTask DisposeAsync() => _session?.DisposeAsync() ?? ValueTask.CompletedTask;

    private async Task CreateInKafkaAsync(IAdminClient admin, CancellationToken cancellationToken)
    {
        if (VersionRule.TopicsWithDefaults.Holds(cluster.Topology.Kafka!.QualifiedVersion))
        {
            _questions.Add(new(SurveySubject.NewTopic, null, new NewTopicTrial(cluster, BrokerSettings).AskAsync));
        }

        var records = new SampleRecords(cluster, setup.SampleTopics, BrokerSettings, timeout);
        _questions.AddRange(await records.CreateAsync(admin, cancellationToken));
        _questions.AddRange(await new SampleUser(cluster, timeout).CreateAsync(admin, cancellationToken));
        _questions.AddRange(BrokerSettings.Questions(cluster.Topology.Topics.Concat(setup.SampleTopics)));
    }

    // Controllers that remember the first migration don't copy the metadata again, and so they drop this topic.
    private async Task<SurveyQuestion> CreateAfterRollbackAsync(
        int step, IAdminClient admin, CancellationToken cancellationToken)
    {
        var name = FormattableString.Invariant($"kafkachaos-after-step-{step}");
        var topic = new TopicLayout(name, 1, cluster.Topology.Topics.Max(other => other.Replication), 1)
        {
            Settings = new Dictionary<string, string> { ["retention.ms"] = "-1", ["retention.bytes"] = "-1" },
        };
        var samples = new SampleRecords(cluster, [topic], BrokerSettings, timeout);
        var questions = await samples.CreateAsync(admin, cancellationToken);
        var records = questions.Single(question => question.Subject == SurveySubject.Records);
        return new(SurveySubject.TopicAfterRollback, name, async (asked, cancelled) =>
        {
            // A request for this topic alone could create it.
            var all = await OwnThread.GetAsync(() => asked.GetMetadata(SurveyQuestion.RequestTimeout));
            var exists = all.Topics.Exists(other => other.Topic == name);
            var values = exists ? await records.AskAsync(asked, cancelled) : new();
            return values.AddStated($"the topic {name}", exists ? "present" : null);
        });
    }

    // Each survey has its own client, because librdkafka's admin client can crash while brokers die.
    private IAdminClient? Connect() => cluster.Brokers.Any()
        ? new AdminClientBuilder(new AdminClientConfig().To(cluster.Access)).SetLogHandler((_, _) => { }).Build()
        : null;

    /// <returns>The whole answer to a new question, and what has changed for the others.</returns>
    private async Task<List<SurveyAnswer>> AskAllAsync(
        List<SurveyQuestion> due, IAdminClient? admin, CancellationToken cancellationToken)
    {
        // The new topic comes first. A broker that knows it also knows all that the controller did in the stage.
        List<SurveyAnswer> answers = [await AskAsync(due[0], admin, timeout, cancellationToken)];
        var deadline = recorder.Now + timeout;
        foreach (var questions in due.Skip(1).Chunk(MaxInFlight))
        {
            var asked = questions.Select(question => AskAsync(question, admin, deadline - recorder.Now, cancellationToken));
            answers.AddRange(await Task.WhenAll(asked));
        }

        return [.. due.Zip(answers, (asked, now) => _first.TryAdd(asked, now) ? now : now.Since(_first[asked]))];
    }

    private async Task<SurveyAnswer> AskAsync(
        SurveyQuestion question, IAdminClient? admin, TimeSpan timeLeft, CancellationToken cancellationToken)
    {
        // Each question is asked at least once, so one without an answer can't hide the loss that another would show.
        var limit = timeLeft > MinTimeout ? timeLeft : MinTimeout;
        var values = new SurveyValues();
        try
        {
            await Wait.UntilAsync("the cluster to tell what it has", limit, PollAsync, cancellationToken);
            return values.AnswerTo(question);
        }
        catch (WaitException unanswered)
        {
            return new(question.Subject, question.Name) { Error = ExitError.Excerpt(unanswered.Message, cluster.Topology) };
        }

        // What was just created takes a moment to reach the brokers. In later surveys, the first answer counts.
        async Task<Look> PollAsync(CancellationToken cancelled)
        {
            // Without brokers, all questions are ZooKeeper's, which use no admin client.
            values = await question.AskAsync(admin!, cancelled);
            var isAnswer = _first.ContainsKey(question) || !values.Absent.Any();
            return new(isAnswer, $"no value for {string.Join(", ", values.Absent)}");
        }
    }
}
