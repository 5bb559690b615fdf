using System.Net;
using System.Text;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Tests.Nemeses;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs.Serving;

public sealed class ClusterSnapshotTests
{
    [Test]
    public void Of_ControllerHasJustLostPower_ShowsItDownWithWhatTheMetadataSays()
    {
        var at = TimeSpan.Zero;
        var observed = new ClusterState();
        observed.Add(new MemberRole("zookeeper-b-1", at, MemberMode.Leader, 1) { At = at });
        observed.Add(new ControllerSeen(at, 1, 1) { At = at });
        observed.Add(new BrokerRegistration(1, at, true, 1) { At = at });
        observed.Add(new BrokerRegistration(3, at, true, 1) { At = at });
        observed.Add(new ReplicaAssignment("orders", 0, [1, 3]) { At = at });
        observed.Add(new PartitionState("orders", 0, at, 1, 0, [1], 1) { At = at });

        var snapshot = ClusterSnapshot.Of(
            PaperCluster.Topology,
            observed,
            [new(0, Fault.PowerOff, "dark", ["kafka-a-1"])],
            [new("orders", 0, 3, [1, 3], [1, 3]), new("mine", 0, -1, [2], [2])]);

        var json = Encoding.UTF8.GetString(ControlReply.Json(HttpStatusCode.OK, snapshot).Body).Replace('"', '\'');
        string[] parts =
        [
            "{'name':'kafka-a-1','id':1,'zone':'a','site':'east','roles':['broker'],'state':'down','faults':['power-off']}",
            "{'name':'kafka-c-1','id':3,'zone':'c','site':'west','roles':['broker'],'state':'up','faults':[]}",
            "'quorumLeader':'zookeeper-b-1','controller':null",
            "'partitions':[{'topic':'mine','partition':0,'leader':null,'replicas':['kafka-b-1'],'isr':['kafka-b-1']},"
                + "{'topic':'orders','partition':0,'leader':'kafka-a-1','replicas':['kafka-a-1','kafka-c-1'],'isr':['kafka-a-1']}]",
            "'faults':[{'step':1,'fault':'power-off','as':'dark','nodes':['kafka-a-1']}]",
        ];
        Assert.That(parts.Where(part => !json.Contains(part, StringComparison.Ordinal)), Is.Empty, json);
    }
}
