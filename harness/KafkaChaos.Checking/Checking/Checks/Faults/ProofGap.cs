using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>What is missing in the proof that a fault took effect on live nodes under load.</summary>
internal closed record ProofGap
{
    /// <summary>A gap that its kind and its node describe fully.</summary>
    public sealed record OnNode(string Node, NodeGap Kind) : ProofGap;

    /// <summary>The cluster was not under load when the fault came.</summary>
    /// <param name="Kind">What was missing.</param>
    /// <param name="Window">How far back from the fault it was looked for.</param>
    public sealed record OfLoad(LoadGap Kind, TimeSpan Window = default) : ProofGap;

    /// <summary>The node ran again although nobody had undone the fault.</summary>
    public sealed record BackBeforeUndo(string Node, TimeSpan At) : ProofGap;

    /// <param name="Node">It was powered off.</param>
    /// <param name="Packets">How many it sent meanwhile; null if nobody counted them.</param>
    public sealed record SentWhileOff(string Node, long? Packets) : ProofGap;

    /// <param name="Node">Its network was healed.</param>
    /// <param name="Rules">The rules that it still had; null if nobody checked.</param>
    public sealed record RulesLeft(string Node, IReadOnlyList<string>? Rules) : ProofGap;

    public sealed record SameFileSystem(string Node, string FileSystem) : ProofGap;

    public sealed record SameAddress(string Node, string Address) : ProofGap;

    /// <param name="Node">Whose name was looked up.</param>
    /// <param name="AskedOn">The node that looked it up.</param>
    /// <param name="Address">The answer; empty if the name did not resolve.</param>
    public sealed record WrongAddress(string Node, string AskedOn, string Address) : ProofGap;

    public sealed record WrongVersion(string Node, Release Requested, LogLine Logged) : ProofGap;

    public sealed record PacketsUncounted(string Node, PacketEffect Effect) : ProofGap;

    public sealed record NoPacketAffected(string Node, PacketEffect Effect) : ProofGap;

    public sealed record DelayEscaped(string Node, long Escaped, long Packets) : ProofGap;
}

/// <summary>The kinds of <see cref="ProofGap.OnNode"/>.</summary>
internal enum NodeGap
{
    NoEffectSeen,
    NeverStopped,
    NotUpBefore,
    StillAnswered,
    NotFenced,
    StayedRegistered,
    VersionNotLogged,
    StillSentPackets,
    DiskStayedOpen,
    NoPacketDropped,
    EscapesUncounted,
    DiskNotFuller,
    DiskNotEmptier,
    NoThreadWaited,
    NoFileChanged,
    WipeNotRecorded,
    NameNotLookedUp,
    NotAProducer,
    GotNoVote,
    NotErased,
    KeptItsVote,
    DidNotJoin,
    DidNotLeave,
    RebuiltWithoutLeader,
    CopiedTooSoon,
}

/// <summary>The kinds of <see cref="ProofGap.OfLoad"/>.</summary>
internal enum LoadGap
{
    NotBegun,
    AlreadyOver,
    NoQuorumWriteBefore,
    NoQuorumWriteAfter,
    NothingAcknowledgedBefore,
    NothingSentBefore,
    NothingDueAfter,
}

/// <summary>What a slow network does to a packet.</summary>
internal enum PacketEffect
{
    Lost,
    Delayed,
    Limited,
}
