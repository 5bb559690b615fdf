using System.Diagnostics;
using Docker.DotNet;
using Docker.DotNet.Models;
using KafkaChaos.Model;
using Polly;
using Polly.Retry;

namespace KafkaChaos.Clusters;

/// <summary>Has the engine pull an image with the user's login. The engine itself would wait for a stalled registry without end.</summary>
/// <param name="engine">Pulls.</param>
/// <param name="say">Told how far it is, a line every few seconds.</param>
internal sealed class ImagePull(DockerEngine engine, Action<string> say)
{
    private const int MaxRetries = 2;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private static readonly string[] BuiltPrefixes = ["kafkachaos/", "docker.io/kafkachaos/"];

    /// <summary>How long the registry may take for its first answer.</summary>
    public TimeSpan AnswerTimeout { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>How long no layer may grow after that.</summary>
    public TimeSpan StallTimeout { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>The wait before the second attempt. That before the third is twice as long.</summary>
    public TimeSpan RetryDelay { get; init; } = TimeSpan.FromSeconds(10);

    public RegistryLogin Logins { get; init; } = new(Environment.GetEnvironmentVariable);

    /// <param name="reference">Name, with a tag or a digest.</param>
    /// <param name="token">Ends the pull.</param>
    /// <returns>Why it could not be pulled; null where it was.</returns>
    /// <exception cref="EnvironmentException">Only an image that was built here may have that name.</exception>
    public async Task<PullFailure?> PullAsync(string reference, CancellationToken token)
    {
        if (BuiltPrefixes.Any(prefix => reference.StartsWith(prefix, StringComparison.Ordinal)))
        {
            throw new EnvironmentException(
                $"Docker doesn't have the image {reference}, and it is not pulled.",
                "Docker Hub",
                "KafkaChaos publishes no image, so one of that name would be somebody else's",
                "an image that KafkaChaos has built on this machine",
                "name another image, such as apache/kafka");
        }

        var (login, problem) = await Logins.FindAsync(reference, token);
        var how = login is not null ? " with Docker's credentials" : problem is not null ? $" without a login, because {problem}" : "";
        say($"image {reference}: pulling{how}");
        var failure = await PullWithRetriesAsync(reference, login ?? new(), token);
        if (login is null || failure?.Kind is not (PullFailureKind.Refused or PullFailureKind.Missing))
        {
            return failure;
        }

        // A login that has expired must not keep a public image away, in whatever words the registry refuses it.
        say($"image {reference}: {failure}; pulling without a login");
        var anonymous = await PullWithRetriesAsync(reference, new(), token);
        return anonymous?.Kind is null or PullFailureKind.Temporary ? anonymous : failure;
    }

    private async Task<PullFailure?> PullWithRetriesAsync(string reference, AuthConfig login, CancellationToken token)
    {
        var retries = new RetryStrategyOptions<PullFailure?>
        {
            ShouldHandle = attempt => ValueTask.FromResult(attempt.Outcome.Result?.Kind == PullFailureKind.Temporary),
            MaxRetryAttempts = MaxRetries,
            Delay = RetryDelay,
            BackoffType = DelayBackoffType.Linear,
            OnRetry = retry =>
            {
                say($"image {reference}: {retry.Outcome.Result}; trying again in {Durations.WholeSeconds(retry.RetryDelay)}");
                return ValueTask.CompletedTask;
            },
        };
        var pipeline = new ResiliencePipelineBuilder<PullFailure?>().AddRetry(retries).Build();
        var failure = await pipeline.ExecuteAsync(async attempt => await PullOnceAsync(reference, login, attempt), token);
        token.ThrowIfCancellationRequested();
        return failure;
    }

    private async Task<PullFailure?> PullOnceAsync(string reference, AuthConfig login, CancellationToken token)
    {
        var progress = new PullProgress(reference, Interval);
        var began = Stopwatch.GetTimestamp();
        string? error = null;
        using var stall = CancellationTokenSource.CreateLinkedTokenSource(token);
        stall.CancelAfter(AnswerTimeout);
        try
        {
            var image = new ImagesCreateParameters { FromImage = reference };
            await engine.Client.Images.CreateImageAsync(image, login, new Immediately<JSONMessage>(Hear), stall.Token);
        }
        catch (DockerApiException refused)
        {
            return PullFailure.Of(EngineFailure.Said(refused), progress.HasBegun, refused.StatusCode);
        }
        catch (Exception ended) when (ended is OperationCanceledException or IOException && stall.IsCancellationRequested)
        {
            token.ThrowIfCancellationRequested();
            return progress.HasBegun
                ? new(PullFailureKind.Temporary, $"no layer grew for {Durations.Seconds(StallTimeout)}")
                : new(PullFailureKind.Unreachable, $"nothing was heard of it for {Durations.Seconds(AnswerTimeout)}");
        }

        return error is null ? null : PullFailure.Of(error, progress.HasBegun);

        void Hear(JSONMessage message)
        {
            error = message.Error?.Message ?? error;
            if (progress.Advances(message))
            {
                stall.CancelAfter(StallTimeout);
            }

            if (progress.Hear(message, Stopwatch.GetElapsedTime(began)) is { } line)
            {
                say(line);
            }
        }
    }
}
