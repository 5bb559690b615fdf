using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Says why a service's warm-up ends the run.</summary>
internal sealed class WarmUpFailure(
    TeamService service,
    IServiceContainers containers,
    ServiceLedger ledger,
    OutputSearch search,
    TopicCheck topics,
    Recorder recorder)
{
    // A service that has run for a whole warm-up is built, and starts again within this time.
    private static readonly TimeSpan RestartTimeout = TimeSpan.FromSeconds(30);

    /// <summary>A log may name an input that the service then loses, so it stands in only for an output that isn't there.</summary>
    /// <exception cref="EnvironmentException">No output is named, and the service writes its inputs to a topic.</exception>
    public async Task RequireNoUnnamedOutputAsync(CancellationToken cancellationToken)
    {
        if (service.IsOutputAssumed && (await topics.LookAsync(cancellationToken)) is var use && use.Written.Values.Contains(true))
        {
            throw use.MismatchWith(service)!;
        }
    }

    public EnvironmentException TooSlow(double throughput)
    {
        var stated = ServiceFeed.RateText(service.Input.Rate);
        var possible = ServiceFeed.RateText(ServiceRates.For(throughput));
        return new(
            $"{service.Name} can't follow the stated rate of {stated}, so nothing was judged.",
            service.Name,
            $"Without a fault, it passed on inputs at {ServiceFeed.RateText(throughput)}.",
            "a rate that leaves it room to catch up after an outage",
            $"use --rate {possible} (in a scenario: rate), or state none, so that the run finds one");
    }

    public async Task<EnvironmentException> NotWorkingAsync(int row, CancellationToken cancellationToken)
    {
        await containers.AwaitExitsAsync(cancellationToken);
        var expected = $"the ids of {row} inputs in a row in its outputs";
        if (ExitOrCommandFailure(expected) is { } evident)
        {
            return evident;
        }

        // The search may start the service again, so its log is read first.
        var seen = await DescribeInputsAsync(cancellationToken);
        var isUnnamed = service.Input.Topic == ServiceFeed.UnnamedTopic;
        if (containers.UnusedKafka is { } address && service.Input.Topic is not null && !isUnnamed)
        {
            return new(
                $"{service.Name} never connected to Kafka at {address}, so nothing was judged.",
                service.Name,
                seen,
                expected,
                "name the port at which it expects Kafka with --brokers localhost:PORT; if it was still being built, build it first");
        }

        var use = ledger.HasOutput
            ? await topics.LookAsync(cancellationToken)
            : await topics.SearchAsync(isUnnamed ? service.StartLimit : RestartTimeout, cancellationToken);
        var id = service.Input.Sample is null ? InputIds.Placeholder : "the marker";
        var remedy = ledger.HasOutput
            ? "use a template that it neither rejects nor filters, and name all of its outputs, the main one first"
            : $"read logs/services in the run folder; then check the template, and that {id} is in a field that reaches the output";
        return use.MismatchWith(service) ?? new(
            $"{service.Name} did not pass on its inputs even without a fault, so nothing was judged.",
            service.Name,
            $"{use} {seen}",
            expected,
            remedy);
    }

    // A job may have failed without any harm, so another container's exit comes last.
    private EnvironmentException? ExitOrCommandFailure(string expected)
    {
        var history = recorder.Snapshot();
        var exits = ServiceExit.InWarmUp(service, history);
        var own = exits.FirstOrDefault(exit => service.InstanceNames.Contains(exit.Process.Instance));
        if (own is null && ledger.CommandError is { } error)
        {
            var remedy = service.IsOutputOnHost && !service.IsOnHost
                ? "correct the command; on your machine, it finds only the ports that a Compose file publishes"
                : "correct the command, which must print the ids that have arrived";
            return new(
                "The output command failed, so nothing was judged.", service.OutputPlace, $"Its last try: {error}", expected, remedy);
        }

        if ((own ?? exits.ElementAtOrDefault(0)) is not { } first)
        {
            return null;
        }

        var again = exits.Count > 1 ? $" There were {exits.Count} exits in all." : "";
        return new($"{first}, so nothing was judged.", first.Process.Instance, first.Log + again, expected, RemedyOf(first, history));
    }

    private string RemedyOf(ServiceExit exit, History history)
    {
        if (!service.InstanceNames.Contains(exit.Process.Instance))
        {
            return $"read logs/services in the run folder; {service.Name} may need that container";
        }

        if (service.IsOnHost && exit.Process.ExitCode == 0)
        {
            return "give a command that stays in the foreground while the service runs";
        }

        var hadAnswered = history.Of<ServiceInput>().Any(input => input.Status is not null && input.At < exit.Process.At);
        var hasCheck = history.Of<ServiceProcess>().Any(process =>
            process.Instance == exit.Process.Instance && process.Change is ServiceChange.Healthy or ServiceChange.Unhealthy);
        var check = hasCheck ? "let its health check wait for Kafka" : "give it a health check";
        var delay = service.Input.ReadyAfter > TimeSpan.Zero ? "raise --ready-after" : "use --ready-after 5s";
        return service.Input.Url is not null && !hadAnswered
            ? "read logs/services in the run folder; if it listens before it is ready, "
                + $"{check}, or {delay} (in a scenario: ready-after)"
            : "read logs/services in the run folder; if an input ended it, use a --template that it accepts";
    }

    private async Task<string> DescribeInputsAsync(CancellationToken cancellationToken)
    {
        var (feed, (accepted, arrived)) = (service.Input, ledger.Count());
        var target = feed.Topic ?? Harmless.Url(feed.Url!.AsWritten(), _ => "");
        var line = await containers.LastLineAsync(service.Name, cancellationToken);
        string?[] seen =
        [
            $"KafkaChaos sent {ledger.Sent} inputs with ids such as {ledger.Ids.Of(0)} to {target}.",
            $"{accepted} were accepted, and {arrived} arrived.",
            accepted < ledger.Sent / 2 && ledger.LastRefusal is { } refusal ? $"The last answer was: {refusal}." : null,
            search.Describe(),
            line is null ? null : $"Its log has: {line}",
        ];
        return string.Join(' ', seen.OfType<string>());
    }
}
