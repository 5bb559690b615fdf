namespace KafkaChaos.Tool;

/// <summary>Holds the delivery timeouts of producers against a topology's failover.</summary>
internal sealed class ExpiringSends
{
    private readonly IReadOnlyList<HeldProducer> _producers;
    private readonly List<AcceptedExpiry> _accepted;
    private readonly List<Risk> _risks;

    /// <param name="producers">Those that are known.</param>
    /// <param name="topologies">The slowest failover of these counts.</param>
    /// <param name="accepted">A suite's lines.</param>
    public ExpiringSends(IReadOnlyList<HeldProducer> producers, IEnumerable<Topology> topologies, IEnumerable<AcceptedLine> accepted)
    {
        (_producers, _accepted) = (producers, [.. accepted.OfType<AcceptedExpiry>()]);
        var (usual, worst) = topologies.Where(_ => producers.Count > 0).Select(FailoverOf).DefaultIfEmpty().Max();
        _risks =
        [
            .. from producer in producers
               let isInDoubt = producer is { Doubt: not null, Counts: true }
               where usual > TimeSpan.Zero && (isInDoubt || producer.Expiry?.ExpiresIn(producer.IsTheTeams ? worst : usual) == true)
               select new Risk(producer, usual, worst),
        ];
    }

    /// <summary>What fails a gate, with its advice.</summary>
    public List<string> Damage => [.. Open.Where(risk => risk.Fails).Select(risk => $"{risk}")];

    /// <summary>What keeps a gate from passing, because it is unknown.</summary>
    public List<string> Doubts => [.. Open.Where(risk => risk.IsInDoubt).Select(risk => $"{risk}")];

    /// <summary>What is not accepted, but stops no gate.</summary>
    public List<string> Warnings => [.. Open.Where(risk => !risk.Fails && !risk.IsInDoubt).Select(risk => $"{risk}")];

    /// <summary>Whether a gate passes only because of an accepted line.</summary>
    public bool HasExceptions => _risks.Except(Open).Any(risk => risk.Fails || risk.IsInDoubt);

    private IEnumerable<Risk> Open => _risks.Where(risk => !_accepted.Exists(line => !line.HasExpired && risk.IsCoveredBy(line)));

    /// <summary>The lines that would accept all of it. A second line would undo the last day of one that has expired.</summary>
    /// <param name="suite">The path of the file that gets them.</param>
    public List<AcceptedExpiry> MissingIn(string suite) =>
    [
        .. from risk in _risks
           where risk.Producer.Counts && !_accepted.Exists(risk.IsCoveredBy)
           let folder = AcceptedExpiry.FolderOf(suite)
           let client = risk.Producer.Config is { } config ? Path.GetRelativePath(folder, config) : risk.Producer.Name
           select new AcceptedExpiry(client, risk.Producer.Expiry?.Timeout) { Folder = folder },
    ];

    /// <summary>For each line that names a producer, what it accepts, or else why it doesn't.</summary>
    public IEnumerable<string> DescribeAccepted() => WeighAccepted().Select(line => line.Sentence);

    /// <summary>Those of these sentences whose lines accept nothing.</summary>
    public IEnumerable<string> DescribeIdle() => WeighAccepted().Where(line => !line.IsInForce).Select(line => line.Sentence);

    private IEnumerable<(string Sentence, bool IsInForce)> WeighAccepted() =>
        from line in _accepted
        let what = $"sends of {line.Client} {(line.Timeout is null ? "may expire" : "expire")} ({line.Source})"
        let risk = _risks.Find(risk => IsNamedBy(risk.Producer, line))
        let sentence = risk is null ? Needless(line, what)
            : risk.IsCoveredBy(line) ? SuiteAcceptance.Needed(line, what)
            : _accepted.Exists(risk.IsCoveredBy) ? $"No longer needed: {what}. Another line accepts more, so remove this one."
            : $"Accepted, but today's timeout is {(risk.IsInDoubt ? "unknown" : "shorter")}: {what}."
        select (sentence, risk?.IsCoveredBy(line) == true && !line.HasExpired);

    private static bool IsNamedBy(HeldProducer producer, AcceptedExpiry line) => producer.Config is { } config
        ? line.Client == Path.GetRelativePath(line.Folder, config)
        : line.Client == producer.Name;

    private string Needless(AcceptedExpiry line, string what) => _producers.Any(producer => IsNamedBy(producer, line))
        ? $"No longer needed: {what}. The plan shows no such damage, so remove it."
        : $"No longer needed, or misnamed: {what}. There is no such producer, so it accepts nothing.";

    private static (TimeSpan Usual, TimeSpan Worst) FailoverOf(Topology whole)
    {
        var topology = whole.AtLaunch;
        var settings = ClusterSettings.Of(topology);
        var usual = new UsualPause(topology, settings).Longest(Plans.SingleLosses(topology, new LossTable(topology, Acks.All)));
        return usual == TimeSpan.Zero ? default : (usual, Bounds.Failover(topology, settings));
    }

    private sealed record Risk(HeldProducer Producer, TimeSpan Usual, TimeSpan Worst)
    {
        public bool Fails => Producer.Counts && Producer.Expiry?.ExpiresIn(Usual) == true;

        public bool IsInDoubt => Producer.Doubt is not null;

        public bool IsCoveredBy(AcceptedExpiry line) => IsNamedBy(Producer, line) && line.Covers(Producer.Expiry);

        public override string ToString()
        {
            var name = Producer.Name;
            if (Producer.Expiry is not { } expiry)
            {
                return $"Whether sends of {name} expire in a failover is unknown. {Producer.Doubt}.";
            }

            var what = expiry.Timeout < Usual
                ? $"Sends of {name} expire in an ordinary failover of {Durations.WholeSeconds(Usual)}, because of {expiry}."
                : expiry.EndsWithFirstRequest
                    ? $"Sends of {name} expire whenever a broker stops answering, because {expiry} leaves no time "
                        + $"for a retry after {expiry.RequestSetting}."
                : $"Sends of {name} can expire in a slow failover of {Durations.WholeSeconds(Worst)}, because of {expiry}.";
            return $"{what} {Producer.Team.Set(expiry.Setting, expiry.SafeFor(Worst))}";
        }
    }
}
