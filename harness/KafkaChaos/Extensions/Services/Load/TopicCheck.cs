using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Looks which topics a service uses, when those that are named lead nowhere.</summary>
internal sealed class TopicCheck(TeamService service, TopicSurvey survey, IServiceContainers containers, ServiceWait wait)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);

    public async Task<TopicUse> LookAsync(CancellationToken cancellationToken) =>
        new(survey.Read(), await survey.WrittenAsync(cancellationToken));

    /// <summary>The groups that have subscribed to no topic with records, as one for replies has.</summary>
    public async Task<IEnumerable<string>> IdleGroupsAsync(CancellationToken cancellationToken)
    {
        var written = await survey.WrittenAsync(cancellationToken);
        return survey.Subscriptions().Where(group => !group.Value.Exists(written.ContainsKey)).Select(group => group.Key);
    }

    /// <summary>Also finds a topic that the service would read if it existed. That starts the service again.</summary>
    /// <param name="timeout">For that start.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public async Task<TopicUse> SearchAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var use = await LookAsync(cancellationToken);
        if (use.Read.Count > 0 || service.Input.Topic is null || !await wait.IsAliveAsync(cancellationToken))
        {
            return use;
        }

        // A client asks for a missing topic when it starts, and then only every five minutes.
        await survey.LogRequestsAsync(cancellationToken);
        await containers.ApplyAsync(service.Name, Fault.Kill, cancellationToken);
        await containers.ApplyAsync(service.Name, Fault.Start, cancellationToken);
        List<string> read = [];
        await wait.ForPossibleAsync("show what it reads", timeout, FindAsync, cancellationToken);
        return use with { Read = read };

        async Task<bool> FindAsync(CancellationToken cancelled)
        {
            await Task.Delay(PollInterval, cancelled);
            read = survey.Read() is [_, ..] subscribed ? subscribed : await survey.MissingAsync(cancelled);
            return read.Count > 0;
        }
    }
}
