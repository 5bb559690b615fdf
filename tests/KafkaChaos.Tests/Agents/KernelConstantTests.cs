using System.Reflection;
using System.Runtime.InteropServices;
using KafkaChaos.Agents;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Agents;

/// <summary>Has a C compiler compare the agent's constants and structs with each architecture's headers.</summary>
internal sealed class KernelConstantTests
{
    private const BindingFlags Private = BindingFlags.NonPublic | BindingFlags.Static;

    private const string Headers = """
        errno.h fcntl.h poll.h sched.h signal.h stddef.h time.h sys/ioctl.h sys/mount.h sys/socket.h sys/stat.h sys/syscall.h
        sys/time.h linux/loop.h linux/major.h linux/netlink.h linux/netfilter.h linux/netfilter/nfnetlink_queue.h
        """;

    // Each constant is followed by its C expression. A dash marks our own, and those that no header exports.
    private static readonly Dictionary<Type, string> Constants = new()
    {
        [typeof(FileSystem)] = """
            ShutDownCall=_IOR('X',125,__u32) WithoutFlush=- CloseOnExec=O_CLOEXEC StatusBytes=SIZE(statx)
            MajorAt=OFFSET(statx,stx_dev_major) EmptyPath=AT_EMPTY_PATH LoopMajor=LOOP_MAJOR NoSpace=ENOSPC
            LargestPiece=- Block=- FreezeCall=_IOWR('X',119,int) ThawCall=_IOWR('X',120,int) NotFrozen=EINVAL FrozenAlready=EBUSY
            """,
        [typeof(AbandonedDisks)] = "DetachLazily=MNT_DETACH Option=-",
        [typeof(LoopDevice)] = """
            GetFree=LOOP_CTL_GET_FREE SetFile=LOOP_SET_FD SetStatus=LOOP_SET_STATUS64 ClearFile=LOOP_CLR_FD
            FlagsAt=OFFSET(loop_info64,lo_flags) StatusBytes=SIZE(loop_info64) AutoClear=LO_FLAGS_AUTOCLEAR
            CharacterDevice=S_IFCHR BlockDevice=S_IFBLK OwnerReadsAndWrites=S_IRUSR|S_IWUSR
            MiscellaneousMajor=MISC_MAJOR LoopMajor=LOOP_MAJOR ControlMinor=- ControlPath=- Tries=-
            """,
        [typeof(ProcessHandle)] = """
            OpenCall=SYS_pidfd_open SignalCall=SYS_pidfd_send_signal Kill=SIGKILL Readable=POLLIN
            NoSuchEntry=ENOENT NoSuchProcess=ESRCH InvalidArgument=EINVAL
            """,
        [typeof(NetworkNamespace)] = "CloseOnExec=O_CLOEXEC Network=CLONE_NEWNET",
        [typeof(RoundTrip)] = """
            Internet=AF_INET Stream=SOCK_STREAM CloseOnExec=SOCK_CLOEXEC SocketLevel=SOL_SOCKET
            SendTimeout=SO_SNDTIMEO Refused=ECONNREFUSED Port=-
            """,
        [typeof(PacketQueue)] = """
            Netlink=AF_NETLINK Raw=SOCK_RAW CloseOnExec=SOCK_CLOEXEC Netfilter=NETLINK_NETFILTER SocketLevel=SOL_SOCKET
            ForcedReceiveBuffer=SO_RCVBUFFORCE NetlinkLevel=SOL_NETLINK NoBufferErrors=NETLINK_NO_ENOBUFS
            DoNotWait=MSG_DONTWAIT TryAgain=EAGAIN Interrupted=EINTR Readable=POLLIN Most=- BufferBytes=-
            """,
        [typeof(QueueMessages)] = """
            Header=SIZE(nlmsghdr) General=SIZE(nfgenmsg) Queue=NFNL_SUBSYS_QUEUE<<8
            Packet=NFNL_SUBSYS_QUEUE<<8|NFQNL_MSG_PACKET Config=NFNL_SUBSYS_QUEUE<<8|NFQNL_MSG_CONFIG
            VerdictBatch=NFNL_SUBSYS_QUEUE<<8|NFQNL_MSG_VERDICT_BATCH Error=NLMSG_ERROR Request=NLM_F_REQUEST
            Acknowledge=NLM_F_ACK CommandAttribute=NFQA_CFG_CMD ParametersAttribute=NFQA_CFG_PARAMS
            LengthAttribute=NFQA_CFG_QUEUE_MAXLEN MaskAttribute=NFQA_CFG_MASK FlagsAttribute=NFQA_CFG_FLAGS
            PacketHeader=NFQA_PACKET_HDR VerdictHeader=NFQA_VERDICT_HDR BindCommand=NFQNL_CFG_CMD_BIND
            CopyMetadata=NFQNL_COPY_META FailOpen=NFQA_CFG_F_FAIL_OPEN Segments=NFQA_CFG_F_GSO Accept=NF_ACCEPT
            """,
    };

    private static readonly (Type Owner, string Name, string Native, string Fields)[] Structs =
    [
        (typeof(ProcessHandle), "Polled", "pollfd", "Descriptor=fd Events=events Seen=revents"),
        (typeof(PacketQueue), "Polled", "pollfd", "Descriptor=fd Events=events Seen=revents"),
        (typeof(PacketQueue), "Time", "timespec", "Seconds=tv_sec Nanoseconds=tv_nsec"),
        (typeof(ShortSleep), "Length", "timespec", "Seconds=tv_sec Nanoseconds=tv_nsec"),
        (typeof(RoundTrip), "Time", "timeval", "Seconds=tv_sec Microseconds=tv_usec"),
    ];

    [Test]
    public void EveryConstant_BesideANativeCall_IsListedHere()
    {
        var unlisted =
            from type in typeof(FileSystem).Assembly.GetTypes()
            where type.GetMethods(Private).Any(method => method.IsDefined(typeof(LibraryImportAttribute)))
            from constant in type.GetFields(Private)
            where constant.IsLiteral && !Pairs(Constants.GetValueOrDefault(type, "")).ContainsKey(constant.Name)
            select $"{type.Name}.{constant.Name}";

        Assert.That(unlisted, Is.Empty);
    }

    [SecondTier]
    [TestCase("x86_64-linux-gnu")]
    [TestCase("aarch64-linux-gnu")]
    public async Task ConstantsAndStructs_OnEachArchitecture_MatchItsHeaders(string target)
    {
        var headers = $"/usr/{target}/include";
        Assert.That(headers, Does.Exist, "Install clang, libc6-dev-amd64-cross and libc6-dev-arm64-cross.");
        string[] source =
        [
            "#define _GNU_SOURCE",
            "#define SIZE(type) sizeof(struct type)",
            "#define OFFSET(type, member) offsetof(struct type, member)",
            .. Headers.Split().Select(header => $"#include <{header}>"),
            .. ConstantAssertions(),
            .. StructAssertions(),
        ];

        string[] arguments = ["-target", target, "-nostdlibinc", "-isystem", headers, "-fsyntax-only", "-x", "c", "-"];
        var compiled = await ChildProcess.RunAsync(new("clang", arguments), string.Join('\n', source), CancellationToken.None);

        Assert.That(compiled.ExitStatus.ExitCode, Is.Zero, compiled.StandardError);
    }

    private static IEnumerable<string> ConstantAssertions() =>
        from owner in Constants
        from constant in Pairs(owner.Value)
        where constant.Value != "-"
        let value = owner.Key.GetField(constant.Key, Private)!.GetRawConstantValue()!
        select Assertion(constant.Value, value, $"{owner.Key.Name}.{constant.Key}");

    private static IEnumerable<string> StructAssertions()
    {
        foreach (var (owner, name, native, fields) in Structs)
        {
            var type = owner.GetNestedType(name, BindingFlags.NonPublic)!;
            yield return Assertion($"SIZE({native})", Marshal.SizeOf(type), $"{type}");
            foreach (var (ours, theirs) in Pairs(fields))
            {
                yield return Assertion($"OFFSET({native}, {theirs})", Marshal.OffsetOf(type, ours), $"{type}.{ours}");
            }
        }
    }

    private static string Assertion(string expression, object value, string name) =>
        $"_Static_assert(({expression}) == {value}, \"{name}\");";

    private static Dictionary<string, string> Pairs(string text) => text
        .Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)
        .Select(pair => pair.Split('='))
        .ToDictionary(pair => pair[0], pair => pair[1]);
}
