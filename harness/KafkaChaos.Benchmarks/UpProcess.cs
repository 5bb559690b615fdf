using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Runs;
using KafkaChaos.Tool;

namespace KafkaChaos.Benchmarks;

/// <summary>The tool's <c>up</c> in a process of its own, as a user starts it.</summary>
internal sealed class UpProcess : IAsyncDisposable
{
    // The command prints what it was given, and ends with its input.
    private const string Command = $"echo ${UpVerb.BootstrapVariable}; echo ${UpVerb.UrlVariable}; read -r _; exit 0";

    // An engine with another host name counts as another machine's, but its containers can still be reached to compare.
    private static readonly string[] OtherHostName = ["unshare", "--uts", "sh", "-c", "hostname desk; exec \"$@\"", "sh"];

    private readonly DirectoryInfo _runs = Directory.CreateTempSubdirectory("kafkachaos-bench-");
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private readonly Process _process;
    private readonly Task<string> _errors;
    private string _url = "";

    private UpProcess(bool isApart)
    {
        string[] words =
        [
            .. isApart ? OtherHostName : [], .. Home.Run.SkipLast(1),
            UpScenario.Name, "--port", "0", "--runs", _runs.FullName, "--", "sh", "-c", Command,
        ];
        _process = Process.Start(new ProcessStartInfo(words[0], words[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        _errors = _process.StandardError.ReadToEndAsync();
    }

    public string Bootstrap { get; private set; } = "";

    /// <summary>From the start of its process to the start of its command.</summary>
    public TimeSpan StartTime { get; private set; }

    public long ResidentBytes
    {
        get
        {
            _process.Refresh();
            return _process.WorkingSet64;
        }
    }

    /// <exception cref="EnvironmentException">It ended before its command began.</exception>
    public static async Task<UpProcess> StartAsync(bool isApart, CancellationToken cancellationToken)
    {
        var began = Stopwatch.GetTimestamp();
        var up = new UpProcess(isApart);
        try
        {
            up.Bootstrap = await up.ReadLineAsync(cancellationToken);
            up._url = await up.ReadLineAsync(cancellationToken);
            up.StartTime = Stopwatch.GetElapsedTime(began);
            return up;
        }
        catch
        {
            await up.DisposeAsync();
            throw;
        }
    }

    /// <returns>How long the answer took.</returns>
    public async Task<TimeSpan> PostAsync(string path, JsonObject body, CancellationToken cancellationToken)
    {
        var began = Stopwatch.GetTimestamp();
        using var answer = await _http.PostAsJsonAsync($"{_url}/{path}", body, cancellationToken);
        answer.EnsureSuccessStatusCode();
        return Stopwatch.GetElapsedTime(began);
    }

    /// <summary>Ends it as the end of a user's tests does.</summary>
    public async Task<History> EndAsync()
    {
        await ExitAsync();
        return await HistoryReader.ReadAsync(new RunFolder(_runs.GetDirectories().Single().FullName).History, CancellationToken.None);
    }

    public async ValueTask DisposeAsync()
    {
        await ExitAsync();
        _process.Dispose();
        _http.Dispose();
        _runs.Delete(recursive: true);
    }

    private async Task ExitAsync()
    {
        _process.StandardInput.Close();
        await _process.StandardOutput.ReadToEndAsync();
        await _process.WaitForExitAsync();
    }

    private async Task<string> ReadLineAsync(CancellationToken cancellationToken) =>
        await _process.StandardOutput.ReadLineAsync(cancellationToken) ?? throw new EnvironmentException(
            "up ended before its command began.", _runs.FullName, await _errors, "a cluster that is ready", "see what it said");
}
