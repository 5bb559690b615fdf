using System.Globalization;
using System.Text.RegularExpressions;
using k8s.Models;
using KafkaChaos.Probing;

namespace KafkaChaos.Tool;

/// <summary>Tells whether the ZooKeeper server in a pod is the one that answers at an address.</summary>
/// <remarks>
/// A server counts the packets that it receives, and each <c>srvr</c> is one. So the counts rise with every answer only if
/// both ways lead to one server. Other commands would name the server, but ZooKeeper allows only this one by default.
/// </remarks>
internal static class ZooKeeperProof
{
    private const string Command = "srvr";
    private const int UsualPort = 2181;

    // Another server whose count happens to fit once doesn't follow these requests.
    private const int Burst = 16;

    private static Regex Counters => field ??= new(
        @"^Received: ([0-9]{1,18})$.*^Zxid: 0x([0-9a-f]{1,16})$", RegexOptions.Multiline | RegexOptions.Singleline);

    /// <returns>What shows that the pod is not this server; null if it is.</returns>
    public static async Task<string?> FindMismatchAsync(PodStreams streams, V1Pod pod, string endpoint, CancellationToken token)
    {
        var port = ClientPort(pod, int.Parse(endpoint.AsSpan(endpoint.LastIndexOf(':') + 1), CultureInfo.InvariantCulture));
        bool[] turns = [false, true, .. Enumerable.Repeat(false, Burst), true, false];
        (long Received, long Zxid) last = (-1, -1);
        foreach (var asksPod in turns)
        {
            var answer = asksPod
                ? await streams.SendAsync(pod, port, Command, token)
                : await FourLetterWord.AskAsync(endpoint, Command, token);
            if (Counters.Match(answer ?? "") is not { Success: true, Groups: var found })
            {
                return $"no ZooKeeper server is ready at {(asksPod ? $"its port {port}" : endpoint)}";
            }

            var received = long.Parse(found[1].ValueSpan, CultureInfo.InvariantCulture);
            var zxid = long.Parse(found[2].ValueSpan, NumberStyles.HexNumber, CultureInfo.InvariantCulture);
            if (received <= last.Received || zxid < last.Zxid)
            {
                return "its server doesn't count the requests that are sent to that address";
            }

            last = (received, zxid);
        }

        return null;
    }

    // A Service may publish another port. Trying all of the pod's would disturb those of the election.
    private static int ClientPort(V1Pod pod, int published)
    {
        var ports = pod.Spec.Containers.SelectMany(container => container.Ports ?? []).ToList();
        var client = ports.Find(port => port.ContainerPort == published)
            ?? ports.Find(port => port.Name == "client" || port.ContainerPort == UsualPort);
        return client?.ContainerPort ?? published;
    }
}
