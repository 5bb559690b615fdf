using System.Reflection;
using System.Text.RegularExpressions;
using NUnit.Framework;
using org.apache.zookeeper;

namespace KafkaChaos.StandInTests;

/// <summary>What a program compiled against the stand-in looks for in the real package, and the other way around.</summary>
public sealed partial class BinaryShapeTests
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    // Held against sources of ZooKeeperNetEx, its ZooKeeper class against programs that call it. Add a line only if the real package has that member.
    private const string RealShape = """
        ACLResult: readonly field List[data.ACL] Acls
        ChildrenResult: readonly field List[String] Children
        CreateMode: Boolean isEphemeral()
        CreateMode: Boolean isSequential()
        CreateMode: readonly field static CreateMode EPHEMERAL
        CreateMode: readonly field static CreateMode EPHEMERAL_SEQUENTIAL
        CreateMode: readonly field static CreateMode PERSISTENT
        CreateMode: readonly field static CreateMode PERSISTENT_SEQUENTIAL
        DataResult: readonly field Byte[] Data
        KeeperException: Code getCode()
        KeeperException: String getPath()
        KeeperException+AuthFailedException: .ctor()
        KeeperException+BadArgumentsException: .ctor(String)
        KeeperException+BadVersionException: .ctor(String)
        KeeperException+Code: OK=0 NOTREADONLY=-119 SESSIONMOVED=-118 AUTHFAILED=-115 INVALIDACL=-114 INVALIDCALLBACK=-113 SESSIONEXPIRED=-112 NOTEMPTY=-111 NODEEXISTS=-110 NOCHILDRENFOREPHEMERALS=-108 BADVERSION=-103 NOAUTH=-102 NONODE=-101 BADARGUMENTS=-8 OPERATIONTIMEOUT=-7 UNIMPLEMENTED=-6 MARSHALLINGERROR=-5 CONNECTIONLOSS=-4 DATAINCONSISTENCY=-3 RUNTIMEINCONSISTENCY=-2
        KeeperException+ConnectionLossException: .ctor()
        KeeperException+DataInconsistencyException: .ctor()
        KeeperException+InvalidACLException: .ctor()
        KeeperException+InvalidACLException: .ctor(String)
        KeeperException+InvalidCallbackException: .ctor()
        KeeperException+MarshallingErrorException: .ctor()
        KeeperException+NoAuthException: .ctor()
        KeeperException+NoChildrenForEphemeralsException: .ctor(String)
        KeeperException+NoNodeException: .ctor(String)
        KeeperException+NodeExistsException: .ctor(String)
        KeeperException+NotEmptyException: .ctor(String)
        KeeperException+NotReadOnlyException: .ctor()
        KeeperException+OperationTimeoutException: .ctor()
        KeeperException+RuntimeInconsistencyException: .ctor()
        KeeperException+SessionExpiredException: .ctor()
        KeeperException+SessionMovedException: .ctor()
        KeeperException+UnimplementedException: .ctor()
        NodeResult: readonly field data.Stat Stat
        WatchedEvent: EventType get_Type()
        WatchedEvent: KeeperState getState()
        WatchedEvent: String getPath()
        Watcher: Task process(WatchedEvent)
        Watcher+Event+EventType: NodeCreated=1 NodeDeleted=2 NodeDataChanged=3 NodeChildrenChanged=4 None=-1
        Watcher+Event+KeeperState: Disconnected=0 SyncConnected=3 AuthFailed=4 ConnectedReadOnly=5 Expired=-112
        ZooDefs+Ids: readonly field static List[data.ACL] OPEN_ACL_UNSAFE
        ZooDefs+Ids: readonly field static List[data.ACL] READ_ACL_UNSAFE
        ZooDefs+Ids: readonly field static data.Id ANYONE_ID_UNSAFE
        ZooDefs+Perms: READ=1 WRITE=2 CREATE=4 DELETE=8 ADMIN=16 ALL=31
        ZooKeeper: Boolean LogToFile
        ZooKeeper: Byte[] getSessionPasswd()
        ZooKeeper: Int32 getSessionTimeout()
        ZooKeeper: Int64 getSessionId()
        ZooKeeper: States getState()
        ZooKeeper: Task closeAsync()
        ZooKeeper: Task deleteAsync(String, Int32)
        ZooKeeper: Task sync(String)
        ZooKeeper: Task[String] createAsync(String, Byte[], List[data.ACL], CreateMode)
        ZooKeeper: Task[ACLResult] getACLAsync(String)
        ZooKeeper: Task[ChildrenResult] getChildrenAsync(String, Boolean)
        ZooKeeper: Task[ChildrenResult] getChildrenAsync(String, Watcher)
        ZooKeeper: Task[DataResult] getDataAsync(String, Boolean)
        ZooKeeper: Task[DataResult] getDataAsync(String, Watcher)
        ZooKeeper: Task[data.Stat] existsAsync(String, Boolean)
        ZooKeeper: Task[data.Stat] existsAsync(String, Watcher)
        ZooKeeper: Task[data.Stat] setACLAsync(String, List[data.ACL], Int32)
        ZooKeeper: Task[data.Stat] setDataAsync(String, Byte[], Int32)
        ZooKeeper: .ctor(String, Int32, Watcher, Boolean)
        ZooKeeper: .ctor(String, Int32, Watcher, Int64, Byte[], Boolean)
        ZooKeeper: addAuthInfo(String, Byte[])
        ZooKeeper: static Boolean get_LogToFile()
        ZooKeeper: static set_LogToFile(Boolean)
        ZooKeeper+States: NOT_CONNECTED=0 CONNECTING=1 CONNECTED=2 CONNECTEDREADONLY=3 CLOSED=4 AUTH_FAILED=5
        data.ACL: Int32 getPerms()
        data.ACL: .ctor(Int32, data.Id)
        data.ACL: data.Id getId()
        data.Id: String getId()
        data.Id: String getScheme()
        data.Id: .ctor(String, String)
        data.Stat: Int32 getAversion()
        data.Stat: Int32 getCversion()
        data.Stat: Int32 getDataLength()
        data.Stat: Int32 getNumChildren()
        data.Stat: Int32 getVersion()
        data.Stat: Int64 getCtime()
        data.Stat: Int64 getCzxid()
        data.Stat: Int64 getEphemeralOwner()
        data.Stat: Int64 getMtime()
        data.Stat: Int64 getMzxid()
        data.Stat: Int64 getPzxid()
        """;

    [Test]
    public void Every_public_member_has_the_kind_and_signature_of_the_real_package() =>
        Assert.That(Shape(), Is.EqualTo(RealShape.Split('\n')));

    [Test]
    public void The_assembly_has_the_version_that_compiled_programs_ask_for() =>
        Assert.That(typeof(ZooKeeper).Assembly.GetName().Version, Is.EqualTo(new Version(3, 4, 12, 4)));

    private static IEnumerable<string> Shape() =>
        from type in typeof(ZooKeeper).Assembly.GetExportedTypes()
        orderby type.FullName
        let name = type.FullName!["org.apache.zookeeper.".Length..]
        from line in type.IsEnum ? [$"{name}: {string.Join(' ', Enum.GetNames(type).Select(value => $"{value}={(int)Enum.Parse(type, value)}"))}"] : Members(type).Select(member => $"{name}: {member}")
        select line;

    private static IEnumerable<string> Members(Type type) =>
        from member in type.GetMembers(Declared)
        where member is not TypeInfo && member.Name != nameof(ToString)
        let line = $"{(member is FieldInfo { IsInitOnly: true } ? "readonly field " : "")}{(member is MethodBase { IsStatic: true } or FieldInfo { IsStatic: true } ? "static " : "")}{member}"
        orderby line
        select Short().Replace(line, "").Replace("List`1[", "List[", StringComparison.Ordinal).Replace("Task`1[", "Task[", StringComparison.Ordinal);

    [GeneratedRegex(@"\b(System\.(Collections\.Generic\.|Threading\.Tasks\.)?|org\.apache\.zookeeper\.)|Void ")]
    private static partial Regex Short();
}
