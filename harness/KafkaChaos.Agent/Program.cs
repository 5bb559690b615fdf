using System.Runtime.InteropServices;
using System.Text.Json;
using KafkaChaos.Agents;

// KafkaChaos.Agent, without a run: ends at once. So its image is tested, right when it is made.
if (args.Length == 0)
{
    return;
}

// KafkaChaos.Agent --files ORDER: without rights, damages or restores files on the one disk that it has mounted.
if (args is [FileOrder.Option, var order])
{
    var done = new DataFiles(Disks.Mount).Answer(JsonSerializer.Deserialize<FileOrder>(order, JsonSerializerOptions.Web)!);
    Console.Out.WriteLine(JsonSerializer.Serialize(done, JsonSerializerOptions.Web));
    return;
}

// KafkaChaos.Agent --release RUN: releases the disks that the agent of that run held when it died.
if (args is [AbandonedDisks.Option, var dead])
{
    new AbandonedDisks(dead, FreezerHierarchy.Root).Release(Console.Error.WriteLine);
    return;
}

// KafkaChaos.Agent --forward ROUTE...: without rights, leads the ports at which a service expects Kafka to the brokers.
if (args is [PortForwarder.Option, .. var routes])
{
    var forwarders = routes.Select(PortForwarder.Listen).ToList();
    Console.Out.WriteLine(PortForwarder.Listening);
    await Task.WhenAll(forwarders.Select(forwarder => forwarder.RunAsync(CancellationToken.None)));
    return;
}

// KafkaChaos.Agent NAME PORTS [PORT...]: without a run and without rights, for a minute at most.
if (args.Length > 1)
{
    using var minute = new CancellationTokenSource(TimeSpan.FromMinutes(1));
    await OpenPorts.LookAsync(args[0], args[1].Split(' '), args[2..], Console.Out.WriteLine, minute.Token);
    return;
}

// KafkaChaos.Agent RUN: obeys JSON lines on standard input, for the nodes of that run alone. When its input ends,
// however that comes, it thaws what it froze, lets go of the disks, and ends.
var hierarchy = FreezerHierarchy.Find(new Machine(), FreezerHierarchy.Root);
// The kernel shows the file behind a loop device as its maker saw it: by the run's name in it, the device is known from outside.
var desk = new RequestHandler(args[0], hierarchy, $"/kafkachaos-{args[0]}-disks", TimeProvider.System);
using var ended = PosixSignalRegistration.Create(PosixSignal.SIGTERM, _ => desk.Leave());
try
{
    Say(desk.Greet());
    while (await Console.In.ReadLineAsync() is { } line)
    {
        Say(desk.Answer(JsonSerializer.Deserialize<AgentRequest>(line, JsonSerializerOptions.Web)!));
    }
}
finally
{
    desk.Leave();
}

static void Say(AgentAnswer answer) => Console.Out.WriteLine(JsonSerializer.Serialize(answer, JsonSerializerOptions.Web));
