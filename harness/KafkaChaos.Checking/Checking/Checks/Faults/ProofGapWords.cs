using static KafkaChaos.Model.Durations;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>The words of a <see cref="ProofGap"/>.</summary>
internal static class ProofGapWords
{
    /// <summary>Such as <c>kafka-a-1 was not fenced afterwards</c>.</summary>
    public static string Clause(this ProofGap gap) => gap switch
    {
        ProofGap.OnNode(var node, var kind) => OfNode(node, kind),
        ProofGap.OfLoad(var kind, var window) => OfLoad(kind, Seconds(window)),
        ProofGap.BackBeforeUndo(var node, var at) => $"{node} was back at {Seconds(at)}, before any undo",
        ProofGap.SentWhileOff(var node, { } packets) => $"{Count(packets, "packet")} left {node} while it was off",
        ProofGap.SentWhileOff(var node, _) => $"the packets that left {node} while it was off were not counted",
        ProofGap.RulesLeft(var node, { } rules) => $"{node} still had network rules after the heal: {string.Join("; ", rules)}",
        ProofGap.RulesLeft(var node, _) => $"the network rules on {node} were not checked after the heal",
        ProofGap.SameFileSystem(var node, var fileSystem) => $"{node} still has its old file system, {fileSystem}",
        ProofGap.SameAddress(var node, var address) => $"{node} still has the address {address}",
        ProofGap.WrongAddress(var node, var askedOn, var address) =>
            $"on {askedOn}, the name {node} resolved to {(address.Length > 0 ? address : "nothing")}",
        ProofGap.WrongVersion(var node, var requested, var logged) => $"{node} does not run {requested}: {logged.Text}",
        ProofGap.PacketsUncounted(var node, var effect) => $"the {Participle(effect)} packets of {node} were not counted",
        ProofGap.NoPacketAffected(var node, var effect) => $"no packet of {node} was {Participle(effect)}",
        ProofGap.DelayEscaped(var node, var escaped, var packets) =>
            $"{Count(escaped)} of {Count(packets)} packets of {node} escaped the delay (limit {SlowEvidence.MostEscapedPercent}%)",
    };

    private static string OfNode(string node, NodeGap kind) => kind switch
    {
        NodeGap.NoEffectSeen => $"no effect was seen on {node}",
        NodeGap.NeverStopped => $"{node} never stopped",
        NodeGap.NotUpBefore => $"{node} was not up before",
        NodeGap.StillAnswered => $"{node} still answered afterwards",
        NodeGap.NotFenced => $"{node} was not fenced afterwards",
        NodeGap.StayedRegistered => $"{node} stayed registered afterwards",
        NodeGap.VersionNotLogged => $"{node} did not log its version",
        NodeGap.StillSentPackets => $"{node} still sent packets",
        NodeGap.DiskStayedOpen => $"the disk of {node} stayed open",
        NodeGap.NoPacketDropped => $"no packet to or from {node} was dropped",
        NodeGap.EscapesUncounted => $"the packets of {node} that escaped the delay were not counted",
        NodeGap.DiskNotFuller => $"the disk of {node} did not get fuller",
        NodeGap.DiskNotEmptier => $"the disk of {node} did not get emptier",
        NodeGap.NoThreadWaited => $"no thread of {node} was seen to wait for its disk",
        NodeGap.NoFileChanged => $"no file of {node} was seen to change",
        NodeGap.WipeNotRecorded => $"nobody recorded whether the disk of {node} was replaced",
        NodeGap.NameNotLookedUp => $"nobody looked the name {node} up afterward",
        NodeGap.NotAProducer => $"a rate is a producer's, and {node} is a node",
        NodeGap.GotNoVote => $"{node} was not seen to get a vote",
        NodeGap.NotErased => $"{node} was not seen to erase its old metadata",
        NodeGap.KeptItsVote => $"{node} was not seen to lose its vote",
        NodeGap.DidNotJoin => $"{node} was not seen to join",
        NodeGap.DidNotLeave => $"{node} was not seen to leave",
        NodeGap.RebuiltWithoutLeader => "the rebuilt quorum was not seen to have a leader",
        NodeGap.CopiedTooSoon => "all replicas were copied before the next step; write more before it, or lower the throttle",
        _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, null),
    };

    private static string OfLoad(LoadGap kind, string window) => kind switch
    {
        LoadGap.NotBegun => "the load had not begun",
        LoadGap.AlreadyOver => "the load was over",
        LoadGap.NoQuorumWriteBefore => $"no quorum write succeeded in the last {window} before",
        LoadGap.NoQuorumWriteAfter => "no quorum write was tried afterwards",
        LoadGap.NothingAcknowledgedBefore => $"no record was acknowledged in the last {window} before",
        LoadGap.NothingSentBefore => $"no record was sent in the last {window} before",
        LoadGap.NothingDueAfter => "no record was due afterwards",
        _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, null),
    };

    private static string Participle(PacketEffect effect) => effect switch
    {
        PacketEffect.Lost => "lost",
        PacketEffect.Delayed => "delayed",
        _ => "limited",
    };
}
