using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>What healing could not undo.</summary>
internal sealed record HealingResult(IReadOnlyList<UnhealedNode> Nodes, IReadOnlyList<string> Topics)
{
    public bool IsHealed => Nodes.Count == 0 && Topics.Count == 0;

    /// <summary>For a person, the worst first.</summary>
    public IEnumerable<string> Lines => IsHealed ? ["The cluster is healed, and nothing of the run is left in it."] :
    [
        .. Nodes.Select(node => $"{node.Node} is still down. {node.Reason}\nHeal it with this command: {node.Command}"),
        .. Topics.Select(topic => $"Topic {topic} could not be removed."),
        "Fix the cause, and heal again.",
    ];
}

/// <summary>Heals a running cluster for a run whose program is gone.</summary>
/// <remarks>
/// The journal says what is broken. The login and the commands come from the user's file: no password has to be stored,
/// a wrong command can be corrected there, and a run folder from elsewhere makes nothing run.
/// </remarks>
/// <param name="file">Describes the cluster.</param>
/// <param name="say">Told how it goes.</param>
internal sealed class Healing(SourceFile file, Action<string> say)
{
    // Whoever only reads the journal holds its lock for a moment.
    private static readonly TimeSpan LockTimeout = TimeSpan.FromSeconds(3);

    private ClusterAccess? _access;

    public ClusterPlace Place { get; } = ClusterSection.Read(file);

    /// <exception cref="ScenarioException">The file names a variable that isn't set, or a setting that clients refuse.</exception>
    public ClusterAdmin AdminOf(IEnumerable<string> brokers) => new(_access ??= CheckedAccess(), brokers);

    /// <summary>Takes over the journal in a run's folder.</summary>
    /// <exception cref="EnvironmentException">Another program has it.</exception>
    public static async Task<UndoJournal> OpenAsync(string folder, CancellationToken token)
    {
        UndoJournal? journal = null;
        try
        {
            await Wait.UntilAsync("the journal", LockTimeout, _ =>
                Task.FromResult(new Look((journal = UndoJournal.TryOpen(folder)) is not null, "it is locked")), token);
            return journal!;
        }
        catch (WaitException)
        {
            throw StillRuns(folder);
        }
    }

    public static EnvironmentException StillRuns(string folder) => new(
        "The run still goes on, or is being healed.",
        folder,
        $"another program has its {UndoJournal.FileName} open",
        "a run whose program is gone",
        "wait for it, or end it with Ctrl-C: it heals the cluster itself");

    /// <summary>Works through a journal that may be days old.</summary>
    /// <exception cref="EnvironmentException">The file describes another cluster, or another run has claimed it.</exception>
    public async Task<HealingResult> HealLaterAsync(UndoJournal journal, CancellationToken token)
    {
        var header = journal.Header;
        if (!Place.Bootstrap.Intersect(header.Bootstrap.Split(',').Concat(header.Brokers)).Any())
        {
            throw new EnvironmentException(
                "The file no longer describes the cluster that the run broke.",
                file.Path,
                $"bootstrap {string.Join(',', Place.Bootstrap)}",
                $"bootstrap {header.Bootstrap}",
                $"give a file that does: {ToolName.Here} heal FILE");
        }

        // A node that is down now may be down for the other run.
        if (!journal.State.Broken.IsEmpty && await TryReadOwnerAsync(header.Brokers) is { } owner && owner.Run != header.Run)
        {
            throw ClusterClaim.InUse(header.Bootstrap, owner.ToString(), file.Path);
        }

        return await HealAsync(journal, token);
    }

    /// <summary>Works through a journal.</summary>
    /// <exception cref="EnvironmentException">The nodes can't be reached by the means that the file gives.</exception>
    public async Task<HealingResult> HealAsync(UndoJournal journal, CancellationToken token)
    {
        var admin = AdminOf(journal.Header.Brokers);
        var times = new HealingTimes();
        UnhealedNode?[] results = [];
        if (journal.State.Broken.Values.Select(broken => broken.Node).ToList() is { Count: > 0 } nodes)
        {
            using var control = await ControlAsync(PlaceOf(journal.State), token);
            await control.FindBrokenAsync(nodes, token);
            results = await Task.WhenAll(nodes.Select(node => new NodeHealer(node, control, admin, journal, times).HealAsync(say)));
        }

        return new([.. results.OfType<UnhealedNode>()], await new RunTopics(journal, admin, times).RemoveAsync());
    }

    /// <summary>Where the broken nodes of a journal are.</summary>
    internal ClusterPlace PlaceOf(JournalState journal) => Place.Kubernetes is { } pods
        ? Place with { Kubernetes = KubernetesControl.AsUsedBy(pods, journal.Broken.Values.First().Last.Command) }
        : Place;

    /// <exception cref="ScenarioException">The file doesn't say how nodes are healed.</exception>
    public Task<INodeControl> ControlAsync(ClusterPlace place, CancellationToken token)
    {
        const string Missing = "nothing says how nodes are healed; give the file of the run";
        return place.SaysHowToBreak
            ? NodeControls.ConnectAsync(place, token)
            : throw new ScenarioException([new Problem(file.Path, 0, 0, RootReader.ClusterKey, Missing, null, [])]);
    }

    /// <returns>Null if nobody has claimed the cluster, or it can't tell.</returns>
    public async Task<ClaimOwner?> TryReadOwnerAsync(IEnumerable<string> brokers)
    {
        var admin = AdminOf(brokers);
        try
        {
            var isClaimed = (await admin.TryDescribeAsync())?.Topics.Exists(topic => topic.Topic == ClusterClaim.Topic) == true;
            return isClaimed ? await new ClusterClaim(admin).ReadAsync() : null;
        }
        catch (KafkaException)
        {
            return null;
        }
    }

    private ClusterAccess CheckedAccess()
    {
        var access = Place.Access(file.Path, Environment.GetEnvironmentVariable);
        using var client = new ClusterQuestions(access.Bootstrap, access.Security, AccessWords.File);
        return access;
    }
}
