using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using KafkaChaos.Model;
using Polly;
using Polly.Retry;

namespace KafkaChaos.Clusters;

/// <summary>Gets the archives that Apache publishes: from a folder of this machine, else by a download. Nobody gets one whose checksum is another than the published one.</summary>
/// <param name="folder">May hold them, each with its checksum beside it; null where none is known.</param>
/// <param name="say">Told how far a download is, a line every few seconds.</param>
internal sealed class ArchiveSource(string? folder, Action<string> say)
{
    /// <summary>Names another place that has what Apache has, in the same folders.</summary>
    public const string Variable = "KAFKACHAOS_APACHE_MIRROR";

    /// <summary>Names a folder that keeps the downloads, such as the cache of a CI job.</summary>
    public const string CacheVariable = "KAFKACHAOS_DOWNLOADS";

    private const int MaxRetries = 2;

    private const string Apache = "https://archive.apache.org/dist";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    // Its own limit would be one for the whole download, however well that goes on.
    private static readonly HttpClient Client = new(new SocketsHttpHandler { ConnectTimeout = TimeSpan.FromSeconds(15) }) { Timeout = Timeout.InfiniteTimeSpan };

    /// <summary>Where they are downloaded from.</summary>
    internal string Mirror { get; init; } = Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } named ? named : Apache;

    /// <summary>How long nothing may be heard of a download.</summary>
    internal TimeSpan Patience { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>The wait before the second attempt. That before the third is twice as long.</summary>
    internal TimeSpan RetryDelay { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Keeps the downloads; null if no folder does.</summary>
    internal string? Cache { get; init; } = Environment.GetEnvironmentVariable(CacheVariable) is { Length: > 0 } named ? named : null;

    /// <returns>The archive, which ends with its stream; or why there is none.</returns>
    /// <exception cref="EnvironmentException">There is one, and it cannot be trusted; or the download broke off.</exception>
    public async Task<(Stream? Archive, string? Missing)> OpenAsync(ReleaseArchive archive, CancellationToken token)
    {
        if (folder is not null && Path.Combine(folder, archive.Name) is var path && File.Exists(path))
        {
            return (await OpenFileAsync(archive, path, token), null);
        }

        if (await OpenCachedAsync(archive, token) is { } cached)
        {
            return (cached, null);
        }

        var retries = new RetryStrategyOptions<(Stream? Archive, Failure? Failure)>
        {
            ShouldHandle = attempt => ValueTask.FromResult(attempt.Outcome.Result.Failure is { MayPass: true }),
            MaxRetryAttempts = MaxRetries,
            Delay = RetryDelay,
            BackoffType = DelayBackoffType.Linear,
            OnRetry = retry =>
            {
                var seen = retry.Outcome.Result.Failure!.Seen;
                say($"{archive.Release}: {seen}; trying again in {Durations.WholeSeconds(retry.RetryDelay)}");
                return ValueTask.CompletedTask;
            },
        };
        var pipeline = new ResiliencePipelineBuilder<(Stream? Archive, Failure? Failure)>().AddRetry(retries).Build();
        var (download, failure) = await pipeline.ExecuteAsync(async attempt => await TryDownloadAsync(archive, attempt), token);
        if (failure is null)
        {
            return (download, null);
        }

        token.ThrowIfCancellationRequested();
        var here = folder is null ? "" : $"no {archive.Name} in {folder}; ";
        return failure.IsCutOff ? throw Broken(archive, failure) : (null, $"{here}{failure.Address}: {failure.Seen}");
    }

    private async Task<(Stream? Archive, Failure? Failure)> TryDownloadAsync(ReleaseArchive archive, CancellationToken token)
    {
        var address = AddressOf(archive);
        var asked = address + ReleaseArchive.SumEnding;
        try
        {
            using var limit = Limited(token);
            var published = await Client.GetStringAsync(asked, limit.Token);
            asked = address;
            using var answer = await Client.GetAsync(address, HttpCompletionOption.ResponseHeadersRead, limit.Token);
            answer.EnsureSuccessStatusCode();
            return (await DownloadAsync(archive, address, answer.Content, published, token), null);
        }
        catch (HttpRequestException refused)
        {
            var isCutOff = refused.HttpRequestError == HttpRequestError.ResponseEnded;
            var isBusy = refused.StatusCode is HttpStatusCode.TooManyRequests or >= HttpStatusCode.InternalServerError;
            var seen = refused.StatusCode == HttpStatusCode.NotFound ? "not found" : refused.Message;
            return (null, new(asked, seen, MayPass: isCutOff || isBusy, isCutOff));
        }
        catch (OperationCanceledException) when (!token.IsCancellationRequested)
        {
            return (null, new(asked, "no answer", MayPass: true, IsCutOff: false));
        }
    }

    // A job may have been ended while it wrote or saved its cache, so a damaged archive is downloaded again.
    private async Task<Stream?> OpenCachedAsync(ReleaseArchive archive, CancellationToken token)
    {
        var path = Cache is null ? null : Path.Combine(Cache, archive.Name);
        try
        {
            return File.Exists(path) ? await OpenFileAsync(archive, path, token) : null;
        }
        catch (EnvironmentException)
        {
            say($"{archive.Release}: {path} doesn't match its checksum");
            return null;
        }
    }

    private async Task KeepAsync(ReleaseArchive archive, FileStream download, string published, CancellationToken token)
    {
        if (Cache is null)
        {
            return;
        }

        try
        {
            var path = Path.Combine(Directory.CreateDirectory(Cache).FullName, archive.Name);
            await using var copy = File.Create(path);
            download.Position = 0;
            await download.CopyToAsync(copy, token);
            await File.WriteAllTextAsync(path + ReleaseArchive.SumEnding, published, token);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            say($"{archive.Release}: the download can't be kept in {Cache}: {refused.Message}");
        }
    }

    private static async Task<Stream> OpenFileAsync(ReleaseArchive archive, string path, CancellationToken token)
    {
        var sum = path + ReleaseArchive.SumEnding;
        if (!File.Exists(sum))
        {
            throw new EnvironmentException($"The archive of {archive.Release} cannot be checked.", path, $"no {Path.GetFileName(sum)} beside it", "the checksum that Apache publishes", $"save {Apache}/{archive.Path}{ReleaseArchive.SumEnding} beside it");
        }

        using var published = SavedText.Open(sum);
        var file = File.OpenRead(path);
        try
        {
            Check(archive, path, await SHA512.HashDataAsync(file, token), await published.ReadToEndAsync(token));
            file.Position = 0;
            return file;
        }
        catch
        {
            await file.DisposeAsync();
            throw;
        }
    }

    private async Task<Stream> DownloadAsync(ReleaseArchive archive, string address, HttpContent content, string published, CancellationToken token)
    {
        say($"{archive.Release}: downloading {Harmless.WithoutLogins(address)}");
        var file = OwnImage.Unnamed();
        try
        {
            var whole = content.Headers.ContentLength is { } length ? $" of {ByteSize.Text(length)}" : "";
            var (buffer, began, said) = (new byte[1 << 17], Stopwatch.GetTimestamp(), TimeSpan.Zero);
            using var sum = IncrementalHash.CreateHash(HashAlgorithmName.SHA512);
            await using var body = await content.ReadAsStreamAsync(token);
            while (await ReadAsync(body, buffer, CutOff, token) is var read and > 0)
            {
                sum.AppendData(buffer, 0, read);
                await file.WriteAsync(buffer.AsMemory(0, read), token);
                if (Stopwatch.GetElapsedTime(began) is var now && now - said >= Interval)
                {
                    said = now;
                    say($"{archive.Release}: {ByteSize.Text(file.Length)}{whole} after {Durations.Seconds(now)}");
                }
            }

            Check(archive, address, sum.GetHashAndReset(), published);
            await KeepAsync(archive, file, published, token);
            file.Position = 0;
            return file;

            HttpRequestException CutOff(string why) =>
                new(HttpRequestError.ResponseEnded, $"{ByteSize.Text(file.Length)}{whole}: {why}");
        }
        catch
        {
            await file.DisposeAsync();
            throw;
        }
    }

    // Only what fails here is the download's: a full disk is another matter.
    private async Task<int> ReadAsync(Stream body, byte[] buffer, Func<string, HttpRequestException> broken, CancellationToken token)
    {
        using var limit = Limited(token);
        try
        {
            return await body.ReadAsync(buffer, limit.Token);
        }
        catch (IOException cut)
        {
            throw broken(cut.Message);
        }
        catch (OperationCanceledException) when (!token.IsCancellationRequested)
        {
            throw broken($"nothing came for {Durations.Seconds(Patience)}");
        }
    }

    private static EnvironmentException Broken(ReleaseArchive archive, Failure failure) => new(
        $"The download of {archive.Release} broke off.", failure.Address, failure.Seen, "the whole archive",
        $"try again; or name another server in {Variable}; or save the archive and its {ReleaseArchive.SumEnding} file in the folder that {Distributions.Variable} names");

    private static void Check(ReleaseArchive archive, string place, byte[] sum, string published)
    {
        if (ReleaseArchive.SumIn(published) is not { } expected)
        {
            throw new EnvironmentException($"The archive of {archive.Release} cannot be checked.", place + ReleaseArchive.SumEnding, published.Length > 100 ? published[..100] : published, "a SHA-512 checksum", $"name another server in {Variable}");
        }

        if (Convert.ToHexStringLower(sum) is var seen && seen != expected)
        {
            throw new EnvironmentException($"The archive of {archive.Release} is not the one that was published.", place, $"SHA-512 {seen}", expected, "get it again. If the checksum stays wrong, don't use this archive");
        }
    }

    private CancellationTokenSource Limited(CancellationToken token)
    {
        var limit = CancellationTokenSource.CreateLinkedTokenSource(token);
        limit.CancelAfter(Patience);
        return limit;
    }

    private string AddressOf(ReleaseArchive archive) =>
        Uri.TryCreate(Mirror, UriKind.Absolute, out var address) && address.Scheme is "http" or "https"
            ? $"{Mirror.TrimEnd('/')}/{archive.Path}"
            : throw new EnvironmentException("The mirror of Apache's releases cannot be understood.", $"the environment variable {Variable}", "no such address", "an address such as https://apache.example.com/dist", $"correct {Variable}, or unset it to download from {Apache}");

    private sealed record Failure(string Address, string Seen, bool MayPass, bool IsCutOff);
}
