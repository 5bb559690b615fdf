using System.Diagnostics;
using System.Globalization;

namespace KafkaChaos.Clusters;

/// <summary>Brings the socket of another machine's engine to this one, by the ssh command and so with its keys and settings.</summary>
internal sealed class SshTunnel : IDisposable
{
    private const string Socket = "/var/run/docker.sock";

    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(30);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("kafkachaos-ssh-");
    private readonly Uri _host;
    private Process _ssh;

    private SshTunnel(Uri host)
    {
        _host = host;
        _ssh = Start();
    }

    /// <summary>Where the engine answers on this machine.</summary>
    public string Address => $"unix://{Local}";

    private string Local => Path.Combine(_folder.FullName, "docker.sock");

    /// <exception cref="EnvironmentException">ssh gets no connection.</exception>
    public static async Task<SshTunnel> OpenAsync(Uri host, CancellationToken token)
    {
        var tunnel = UserCommand.IsProgram("ssh") ? new SshTunnel(host) : throw Refused(host, "no program ssh");
        try
        {
            await tunnel.ConnectedAsync(token);
            return tunnel;
        }
        catch
        {
            tunnel.Dispose();
            throw;
        }
    }

    /// <summary>Connects once more, to the same address on this machine: the host was away meanwhile.</summary>
    /// <exception cref="EnvironmentException">ssh gets no connection.</exception>
    public async Task ReopenAsync(CancellationToken token)
    {
        End();
        File.Delete(Local);
        _ssh = Start();
        await ConnectedAsync(token);
    }

    public void Dispose()
    {
        End();
        _folder.Delete(recursive: true);
    }

    private Process Start()
    {
        var words = Arguments(_host, Local);
        return Process.Start(new ProcessStartInfo(words[0], words.Skip(1))
        {
            // Ctrl-C in our terminal must not cut off the clean-up.
            StartDetached = true,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
    }

    private void End()
    {
        if (!_ssh.HasExited)
        {
            _ssh.Kill();
        }

        _ssh.Dispose();
    }

    private async Task ConnectedAsync(CancellationToken token)
    {
        try
        {
            await Wait.UntilAsync($"ssh to connect to {_host.Host}", Deadline, async cancelled => _ssh.HasExited
                ? throw Refused(_host, (await _ssh.StandardError.ReadToEndAsync(cancelled)).Trim())
                : new Look(File.Exists(Local), "no socket yet"), token);
        }
        catch (WaitException late)
        {
            throw Refused(_host, late.Message);
        }
    }

    /// <summary>The far end reads what this program never writes: it ends with this program, however that dies.</summary>
    internal static IReadOnlyList<string> Arguments(Uri host, string local) =>
    [
        "ssh", "-T", "-o", "BatchMode=yes", "-o", "ExitOnForwardFailure=yes", "-o", "ServerAliveInterval=5",
        "-L", $"{local}:{Socket}",
        .. host.IsDefaultPort || host.Port < 0 ? Array.Empty<string>() : ["-p", host.Port.ToString(CultureInfo.InvariantCulture)],
        Login(host), "cat",
    ];

    private static EnvironmentException Refused(Uri host, string seen) => new("ssh gets no connection to a host.", host.OriginalString, seen, "a login without a password", $"try it: docker --host {host.OriginalString} version");

    private static string Login(Uri host) => host.UserInfo.Length > 0 ? $"{host.UserInfo}@{host.Host}" : host.Host;
}
