using System.Net;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json.Nodes;
using KafkaChaos.Extensions.Monitoring;

namespace KafkaChaos.Tests.Commands;

/// <summary>A server on the loopback interface that answers as the API of Kubernetes does, and has one namespace, kafka. What controllers and Chaos Mesh do is done at once.</summary>
internal sealed class PlayedKubernetes : IDisposable
{
    public const string Place = "kafka";

    private const string Pods = $"/api/v1/namespaces/{Place}/pods";
    private const string Mesh = "/apis/chaos-mesh.org/v1alpha1";
    private const string Chaos = $"{Mesh}/namespaces/{Place}/";

    private static readonly string[] Kinds = ["podchaos", "networkchaos"];

    private static readonly string[] Injected = ["Selected", "AllInjected"];

    // What a pod runs at the next looks at it, where its machine hears late of a fault.
    private static readonly (string Image, string State, string? Reason)[] Late = [("kafka", "waiting", "ContainerCreating"), ("kafka", "running", null), ("pause", "running", null)];

    private readonly HttpListener _listener = new();
    private readonly Queue<(string Image, string State, string? Reason)> _looks = [];
    private readonly Dictionary<string, JsonObject> _pods = [];
    private readonly Dictionary<string, JsonObject> _chaos = [];
    private readonly Dictionary<string, JsonObject> _cuts = [];
    private int _made;

    public PlayedKubernetes()
    {
        Address = string.Create(null, $"http://127.0.0.1:{MetricsServer.FreePort()}");
        _listener.Prefixes.Add($"{Address}/");
        _listener.Start();
        _ = ServeAsync();
    }

    public string Address { get; }

    public bool HasMesh { get; init; }

    /// <summary>Whether a machine has begun to start a pod when Chaos Mesh gives that another image.</summary>
    public bool IsLate { get; init; }

    /// <summary>What the login may not do, such as <c>delete pods</c>.</summary>
    public HashSet<string> Denied { get; } = [];

    /// <summary>How many of the next requests it is too busy for.</summary>
    public int Busy { get; set; }

    /// <summary>What was asked for and changes something, in order.</summary>
    public List<string> Changes { get; } = [];

    /// <summary>What a pod, by its name, answers to an exec or on a forwarded port.</summary>
    public Func<string, string> Inside { get; set; } = pod => $"cluster.id=staging\nnode.id={pod[^1]}\npartition=kafkachaos-0badcafe-1\n";

    /// <summary>The port that was last forwarded.</summary>
    public string? Forwarded { get; private set; }

    /// <summary>What runs in a pod, such as <c>kafka</c>; null where there is no such pod.</summary>
    public string? ImageOf(string pod)
    {
        lock (_pods)
        {
            return (string?)_pods.GetValueOrDefault(pod)?["status"]!["containerStatuses"]![0]!["imageID"];
        }
    }

    /// <summary>What was asked of a pod that the login made itself; null where there is no such pod.</summary>
    public JsonNode? SpecOf(string pod)
    {
        lock (_pods)
        {
            return _pods.GetValueOrDefault(pod)?["spec"];
        }
    }

    /// <summary>The addresses from which a pod gets no packets, and to which it sends none.</summary>
    public IReadOnlyList<string> Dropped(string pod)
    {
        lock (_pods)
        {
            return [.. _cuts.Values.Where(cut => Target(cut, "partition") == pod && (string?)cut["spec"]!["direction"] == "both").SelectMany(cut => cut["spec"]!["externalTargets"]!.AsArray()).Select(range => (string)range!)];
        }
    }

    public void Run(string pod, string owner = "StatefulSet", string name = "my-cluster-kafka", string image = "kafka", string phase = "Running")
    {
        lock (_pods)
        {
            _pods[pod] = new()
            {
                ["metadata"] = new JsonObject
                {
                    ["name"] = pod,
                    ["namespace"] = Place,
                    ["uid"] = $"uid-{++_made}",
                    ["labels"] = new JsonObject { ["strimzi.io/name"] = name },
                    ["ownerReferences"] = new JsonArray(new JsonObject { ["apiVersion"] = "apps/v1", ["kind"] = owner, ["name"] = "x", ["uid"] = "y", ["controller"] = true }),
                },
                ["spec"] = new JsonObject { ["nodeName"] = $"machine-{pod[^1]}", ["containers"] = new JsonArray(new JsonObject { ["name"] = "kafka", ["image"] = image }) },
                ["status"] = new JsonObject { ["phase"] = phase, ["podIP"] = $"10.0.0.{pod[^1]}" },
            };
            Show(pod, image, phase == "Running" ? "running" : "waiting");
        }
    }

    /// <summary>Adds a fault of Chaos Mesh that no client of this server asked for.</summary>
    public void AddFault(string resource, string json)
    {
        lock (_pods)
        {
            Begin(JsonNode.Parse(json)!.AsObject(), resource == "podchaos" ? _chaos : _cuts);
        }
    }

    /// <summary>Ends the fault on a pod as its duration does: the object stays.</summary>
    public void Expire(string pod)
    {
        lock (_pods)
        {
            _chaos[$"kafkachaos-{pod}"]["status"]!["conditions"]![1]!["status"] = "False";
            Show(pod, "kafka", "running");
        }
    }

    public void Dispose() => _listener.Close();

    private void Show(string pod, string image, string state, string? reason = null) => _pods[pod]["status"]!["containerStatuses"] = new JsonArray(
        new JsonObject { ["name"] = "kafka", ["image"] = image, ["imageID"] = image, ["containerID"] = $"containerd://{_pods[pod]["metadata"]!["uid"]}", ["ready"] = true, ["restartCount"] = 0, ["state"] = new JsonObject { [state] = new JsonObject { ["reason"] = reason } } });

    private async Task ServeAsync()
    {
        try
        {
            while (true)
            {
                var context = await _listener.GetContextAsync();
                if (context.Request.IsWebSocketRequest)
                {
                    await StreamAsync(context);
                    continue;
                }

                using var reader = new StreamReader(context.Request.InputStream);
                var text = await reader.ReadToEndAsync();
                var (code, answer) = Answer(context.Request, text.Length == 0 ? null : JsonNode.Parse(text));
                context.Response.StatusCode = code;
                context.Response.ContentType = answer is null ? "text/plain; charset=utf-8" : "application/json";
                await using (var writer = new StreamWriter(context.Response.OutputStream))
                {
                    await writer.WriteAsync(answer?.ToJsonString() ?? "404 page not found\n");
                }
            }
        }
        // The test has ended.
        catch (Exception ended) when (ended is HttpListenerException or ObjectDisposedException)
        {
        }
    }

    // The first byte of a message is its channel, and each channel of a forwarded port begins with the port's number.
    private async Task StreamAsync(HttpListenerContext context)
    {
        var (path, port) = (context.Request.Url!.Segments, context.Request.QueryString["ports"]);
        using var socket = (await context.AcceptWebSocketAsync("v4.channel.k8s.io")).WebSocket;
        var answer = Encoding.UTF8.GetBytes(Inside(path[^2].TrimEnd('/')));
        byte[][] messages = [[1], [1, .. answer], [3, .. "{}"u8]];
        if (port is not null)
        {
            Forwarded = port;
            await socket.ReceiveAsync(new byte[16].AsMemory(), CancellationToken.None);
            messages = [[0, 0x85, 8], [1, 0x85, 8], [0, .. answer]];
        }

        foreach (var message in messages)
        {
            await socket.SendAsync(message.AsMemory(), WebSocketMessageType.Binary, endOfMessage: true, CancellationToken.None);
        }

        await socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, "", CancellationToken.None);
    }

    private (int Code, JsonNode? Answer) Answer(HttpListenerRequest request, JsonNode? body)
    {
        var (path, name) = (request.Url!.AbsolutePath, request.Url.Segments[^1]);
        var resource = path.StartsWith(Pods, StringComparison.Ordinal) ? "pods" : path.StartsWith(Chaos, StringComparison.Ordinal) ? path[Chaos.Length..].Split('/')[0] : "nodes";
        var verb = request.HttpMethod switch { "POST" => "create", "DELETE" => "delete", _ => name == resource ? "list" : "get" };
        lock (_pods)
        {
            if (Busy > 0)
            {
                Busy--;
                return Failure(429, "TooManyRequests", "the server is currently unable to handle the request");
            }

            if (path.EndsWith("/selfsubjectaccessreviews", StringComparison.Ordinal))
            {
                var asked = body!["spec"]!["resourceAttributes"]!;
                var right = $"{asked["verb"]} {asked["resource"]}/{asked["subresource"]}".TrimEnd('/');
                body["status"] = new JsonObject { ["allowed"] = !Denied.Contains(right) && (string?)asked["namespace"] == Place };
                return (201, body);
            }

            if (path == Mesh)
            {
                return HasMesh ? (200, new JsonObject { ["kind"] = "APIResourceList", ["groupVersion"] = "chaos-mesh.org/v1alpha1", ["resources"] = new JsonArray([.. Kinds.Select(kind => new JsonObject { ["name"] = kind, ["singularName"] = kind, ["namespaced"] = true, ["kind"] = kind, ["verbs"] = new JsonArray("get") })]) }) : (404, null);
            }

            if (Denied.Contains($"{verb} {resource}"))
            {
                return Failure(403, "Forbidden", $"{resource} is forbidden: User \"chaos\" cannot {verb} resource \"{resource}\" in API group \"\" in the namespace \"{Place}\"");
            }

            if (request.QueryString["dryRun"] == "All")
            {
                return (201, body);
            }

            if (verb is "create" or "delete")
            {
                Changes.Add($"{verb} {(verb == "create" ? body!["metadata"]!["name"] : name)}{(body?["gracePeriodSeconds"] is { } grace ? $" after {grace} s" : "")}");
            }

            if ((verb, resource) == ("get", "pods") && _looks.TryDequeue(out var look))
            {
                Show(name, look.Image, look.State, look.Reason);
            }

            return (verb, resource) switch
            {
                ("list", "pods") => (200, new JsonObject { ["kind"] = "PodList", ["apiVersion"] = "v1", ["items"] = new JsonArray([.. _pods.Values.Where(pod => IsMeant(pod, request.QueryString["labelSelector"])).Select(pod => pod.DeepClone())]) }),
                ("get", "nodes") => (200, new JsonObject { ["metadata"] = new JsonObject { ["name"] = name, ["labels"] = name == "machine-9" ? [] : new JsonObject { ["topology.kubernetes.io/zone"] = $"eu-{name[^1]}" } } }),
                ("create", "pods") => Make(body!.AsObject()),
                ("create", "podchaos") => Hold(body!.AsObject()),
                ("delete", "podchaos") when _chaos.Remove(name, out var ended) => Release(ended),
                ("create", "networkchaos") => Begin(body!.AsObject(), _cuts),
                ("delete", "networkchaos") when _cuts.Remove(name) => Done,
                ("delete", "pods") when _pods.TryGetValue(name, out var pod) => Replace(name, pod, (string?)body!["preconditions"]?["uid"]),
                ("get", _) when (resource == "pods" ? _pods : resource == "podchaos" ? _chaos : _cuts).TryGetValue(name, out var found) => (200, found.DeepClone()),
                _ => Failure(404, "NotFound", $"{resource} \"{name}\" not found"),
            };
        }
    }

    private static bool IsMeant(JsonObject pod, string? selector) =>
        (selector?.Split(',') ?? []).All(label => label.Split('=') is [var key, var value] && (string?)pod["metadata"]!["labels"]![key] == value);

    private (int Code, JsonNode Answer) Replace(string name, JsonObject pod, string? uid)
    {
        if (uid is not null && uid != (string?)pod["metadata"]!["uid"])
        {
            return Failure(409, "Conflict", $"Operation cannot be fulfilled on Pod \"{name}\": the UID in the precondition ({uid}) does not match");
        }

        // Of a pod without a controller, nobody makes another one.
        if (pod["metadata"]!["ownerReferences"] is null)
        {
            _pods.Remove(name);
        }
        else
        {
            Run(name);
        }

        return (200, pod);
    }

    private (int Code, JsonNode Answer) Make(JsonObject pod)
    {
        var name = (string)pod["metadata"]!["name"]!;
        Run(name);
        _pods[name]["metadata"]!.AsObject().Remove("ownerReferences");
        _pods[name]["spec"] = pod["spec"]!.DeepClone();
        return (201, _pods[name].DeepClone());
    }

    private static (int Code, JsonNode Answer) Done => (200, new JsonObject { ["kind"] = "Status", ["apiVersion"] = "v1", ["status"] = "Success" });

    private (int Code, JsonNode Answer) Hold(JsonObject chaos)
    {
        var answer = Begin(chaos, _chaos);
        if (IsLate)
        {
            Array.ForEach(Late, _looks.Enqueue);
        }
        else
        {
            Show(Target(chaos, "pod-failure"), "pause", "running");
        }

        return answer;
    }

    private static (int Code, JsonNode Answer) Begin(JsonObject chaos, Dictionary<string, JsonObject> all)
    {
        if (!all.TryAdd((string)chaos["metadata"]!["name"]!, chaos))
        {
            return Failure(409, "AlreadyExists", $"\"{chaos["metadata"]!["name"]}\" already exists");
        }

        chaos["status"] = new JsonObject { ["conditions"] = new JsonArray([.. Injected.Select(type => new JsonObject { ["type"] = type, ["status"] = "True" })]) };
        return (201, chaos.DeepClone());
    }

    private (int Code, JsonNode Answer) Release(JsonObject chaos)
    {
        Show(Target(chaos, "pod-failure"), "kafka", "running");
        return Done;
    }

    // Fails where the fields are not those that Chaos Mesh reads.
    private static string Target(JsonObject chaos, string action) =>
        (string?)chaos["spec"]!["action"] == action && (string?)chaos["spec"]!["mode"] == "all" ? (string)chaos["spec"]!["selector"]!["pods"]![Place]![0]! : throw new InvalidOperationException("Chaos Mesh knows no such fault");

    private static (int Code, JsonNode Answer) Failure(int code, string reason, string message) =>
        (code, new JsonObject { ["kind"] = "Status", ["apiVersion"] = "v1", ["status"] = "Failure", ["message"] = message, ["reason"] = reason, ["code"] = code });
}
