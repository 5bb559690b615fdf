using System.Net.WebSockets;
using System.Text;
using k8s;
using k8s.Models;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Reaches into a pod through the API server, so it works from outside the Kubernetes cluster, too.</summary>
internal sealed class PodStreams(KubernetesApi api)
{
    public const string Exec = "pods/exec";
    public const string PortForward = "pods/portforward";

    private const string Protocol = WebSocketProtocol.V4BinaryWebsocketProtocol;

    // The first byte of each message names its channel.
    private const byte StandardOutput = 1;
    private const byte Data = 0;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    /// <summary>A WebSocket needs <c>get</c>, and from Kubernetes 1.35 on also <c>create</c>.</summary>
    public static IEnumerable<(string Verb, string Group, string Resource)> RightsOn(string resource) =>
        [("get", "", resource), ("create", "", resource)];

    /// <returns>What the script printed; nothing if the container has no shell.</returns>
    public Task<string> RunAsync(V1Pod pod, string container, string script, CancellationToken token) =>
        AskAsync(pod, Exec, async limit =>
        {
            string[] command = ["sh", "-c", script];
            using var socket = await api.Client.WebSocketNamespacedPodExecAsync(
                pod.Name(), api.Namespace, command, container,
                stderr: false, stdin: false, stdout: true, tty: false, Protocol, null, limit);
            return await ReadAsync(socket, StandardOutput, limit);
        }, token);

    /// <returns>What the port answered until it closed the connection; nothing if nobody listens there.</returns>
    public Task<string> SendAsync(V1Pod pod, int port, string request, CancellationToken token) =>
        AskAsync(pod, PortForward, async limit =>
        {
            using var socket = await api.Client.WebSocketNamespacedPodPortForwardAsync(
                pod.Name(), api.Namespace, [port], Protocol, null, limit);
            byte[] message = [Data, .. Encoding.UTF8.GetBytes(request)];
            await socket.SendAsync(message.AsMemory(), WebSocketMessageType.Binary, endOfMessage: true, limit);

            // The channel begins with the number of its port.
            return [.. (await ReadAsync(socket, Data, limit)).Skip(sizeof(ushort))];
        }, token);

    private async Task<string> AskAsync(
        V1Pod pod, string resource, Func<CancellationToken, Task<byte[]>> ask, CancellationToken token)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(token);
        limit.CancelAfter(Timeout);
        try
        {
            return Encoding.UTF8.GetString(await api.AskAsync($"get {resource}", () => ask(limit.Token)));
        }
        catch (OperationCanceledException late) when (!token.IsCancellationRequested)
        {
            throw new EnvironmentException(
                $"Pod {pod.Name()} doesn't answer.",
                $"namespace {api.Namespace}",
                $"no end of {resource} within {Durations.WholeSeconds(Timeout)}",
                "a pod that the API server reaches",
                $"check that kubectl exec {pod.Name()} -n {api.Namespace} -- true works",
                late);
        }
    }

    private static async Task<byte[]> ReadAsync(WebSocket socket, byte channel, CancellationToken token)
    {
        var buffer = new byte[4096];
        List<byte> content = [], message = [];
        while (await socket.ReceiveAsync(buffer.AsMemory(), token) is { MessageType: not WebSocketMessageType.Close } part)
        {
            message.AddRange(buffer[..part.Count]);
            if (part.EndOfMessage)
            {
                content.AddRange(message.Count > 0 && message[0] == channel ? message[1..] : []);
                message.Clear();
            }
        }

        return [.. content];
    }
}
