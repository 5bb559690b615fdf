using System.CommandLine;
using KafkaChaos.Benchmarks;
using KafkaChaos.Runs;
using KafkaChaos.Tool;

var scenario = new Argument<string>("scenario") { Description = "Whose topology is started.", DefaultValueFactory = _ => BuiltIns.Default };
var pairs = Counts.Option("--pairs", "How many interleaved pairs.", 5);
var start = new Command("start", "Start of a whole cluster against plain docker run.") { scenario, pairs };
start.SetAction((parsed, token) => StartBenchmark.RunAsync(BuiltIns.Find(parsed.GetValue(scenario)!), parsed.GetValue(pairs), token));
var plan = new Command("plan", "Time and memory of a plan of every pair, against size.");
plan.SetAction(_ => PlanBenchmark.Run());
var folder = new Command("folder", "Time and memory of the import of a folder with 20,000 unrelated files, and beside large JSON.");
folder.SetAction(_ => FolderBenchmark.Run());
var rounds = Counts.Option("--rounds", "How many times.", 10);
var faults = new Command("faults", "Skew of a kill of six containers: by the agent, by parallel API calls, by docker kill.") { rounds };
faults.SetAction((parsed, token) => FaultsBenchmark.RunAsync(parsed.GetValue(rounds), token));
var shells = Counts.Option("--shells", "How many times on a node of one shell.", 100);
var latency = new Command("latency", "From the due time of a step to its effect, for every fault.") { rounds, shells };
latency.SetAction((parsed, token) => LatencyBenchmark.RunAsync(parsed.GetValue(rounds), parsed.GetValue(shells), token));
var power = new Command("power", "A zone of six nodes loses its power, by the size of its disks.") { rounds };
power.SetAction((parsed, token) => PowerBenchmark.RunAsync(parsed.GetValue(rounds), token));
var turns = Counts.Option("--rounds", "How many rounds, each with a turn of every producer; of four, each turn follows each other one once.", 4);
var load = new Command("load", "Throughput of a producer with the history on, without it, and of Kafka's own.") { turns };
load.SetAction((parsed, token) => LoadBenchmark.RunAsync(parsed.GetValue(turns), token));
var check = new Command("check", "Reading and judging a history, against its size.");
check.SetAction((_, token) => CheckBenchmark.RunAsync(token));
var runs = new Option<string>("--runs") { Description = "The folder that keeps the runs. Those that it has are not repeated.", DefaultValueFactory = _ => SignalsBenchmark.DefaultRuns };
var signals = new Command("signals", "Which metrics and alerts tell of a fault, and how late; writes docs/signals.md.") { runs };
signals.SetAction((parsed, token) => SignalsBenchmark.RunAsync(parsed.GetValue(runs)!, token));
var counts = new Option<int[]>("--partitions")
{
    Description = "How many partitions the cluster has. Several: given again.",
    DefaultValueFactory = _ => [20, 200, 2000],
};
counts.Validators.Add(given =>
{
    if (given.GetValueOrDefault<int[]>().Any(count => count <= PartitionsBenchmark.WrittenPartitions))
    {
        given.AddError($"{counts.Name}: give more than {PartitionsBenchmark.WrittenPartitions}");
    }
});
var modes = new Option<string[]>("--metadata")
{
    Description = "Where the cluster keeps its metadata.",
    DefaultValueFactory = _ => ["zookeeper", "kraft"],
}.AcceptOnlyFromAmong("zookeeper", "kraft");
var partitions = new Command("partitions", "Controller failover and recovery, against the number of partitions.") { counts, modes };
partitions.SetAction((parsed, token) => PartitionsBenchmark.RunAsync(parsed.GetValue(counts)!, parsed.GetValue(modes)!, token));
var upPairs = Counts.Option("--pairs", "How many pairs of starts, and of turns of a producer.", 3);
var minutes = new Option<int>("--minutes") { Description = "Measure only the memory, for this long." };
var apart = new Option<bool>("--apart") { Description = "Have up take Docker for another machine's. This needs root." };
var up = new Command("up", "The start of up, its throughput by localhost, and what a request adds to a fault.") { upPairs, minutes, apart };
up.SetAction((parsed, token) => parsed.GetValue(minutes) > 0
    ? UpBenchmark.MeasureMemoryAsync(parsed.GetValue(minutes), token)
    : UpBenchmark.RunAsync(parsed.GetValue(upPairs), parsed.GetValue(apart), token));
var verdicts = Counts.Option("--rounds", "How many times.", 3);
var service = new Command("service", "The time to the first verdict of run service.") { verdicts };
service.SetAction((parsed, token) => ServiceBenchmark.RunAsync(parsed.GetValue(verdicts), token));
var names = new Argument<string[]>("defect") { Description = "Which ones. Default: all.", Arity = ArgumentArity.ZeroOrMore }
    .AcceptOnlyFromAmong([.. Defect.All.Select(defect => defect.Name)]);
var defectRuns = Home.RunsOption();
var needs = new Option<string[]>("--need") { Description = "Only the real bugs with this need. Several: given again." }
    .AcceptOnlyFromAmong([.. BugNeed.All.Select(need => need.Word)]);
var defects = new Command("defects", "How many planted and real bugs the release scenarios and the rehearsal catch.")
{
    names, needs, defectRuns,
};
defects.SetAction((parsed, token) =>
{
    var chosen = Defect.Choose(parsed.GetValue(names) ?? [], parsed.GetValue(needs) ?? []);
    if (chosen.Count == 0)
    {
        Console.Error.WriteLine($"{needs.Name}: none of the named bugs has this need; give only names, or only needs");
        return Task.FromResult(ExitCode.BadInput);
    }

    return DefectsBenchmark.RunAsync(chosen, parsed.GetValue(defectRuns)!, token);
});
if (args is [ServiceBenchmark.RelayCommand, var bootstrap])
{
    ServiceBenchmark.Relay(bootstrap);
}

var all = new RootCommand("Measure KafkaChaos side by side with what it is compared to.")
{
    start, up, service, plan, folder, faults, latency, power, load, check, signals, partitions, defects,
};
return await Guarded.InvokeAsync(all, args);
