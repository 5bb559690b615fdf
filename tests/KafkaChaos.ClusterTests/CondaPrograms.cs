using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Programs that Debian doesn't package: those in PATH, or else conda-forge's, kept in the checkout.</summary>
internal static class CondaPrograms
{
    private static readonly string[] Installers = ["micromamba", "mamba", "conda"];

    /// <returns>What PATH has to be.</returns>
    public static async Task<string> FindAsync(string name, string[] programs, string[] packages)
    {
        var path = Environment.GetEnvironmentVariable("PATH") ?? "";
        return programs.All(program => Has(path, program)) ? path : await InstallAsync(name, programs, packages);
    }

    /// <summary>Takes conda-forge's, whatever PATH has.</summary>
    /// <returns>What PATH has to be.</returns>
    public static async Task<string> InstallAsync(string name, string[] programs, string[] packages)
    {
        var folder = Path.Combine(ToolProcess.Home, ".kafkachaos", name);
        var installed = Path.Combine(folder, "bin");
        var path = $"{installed}:{Environment.GetEnvironmentVariable("PATH")}";
        if (!programs.All(program => Has(installed, program)))
        {
            var installer = Installers.FirstOrDefault(program => Has(path, program));
            var remedy = $"Install {string.Join(", ", programs)}, or one of {string.Join(", ", Installers)} to get them.";
            Assert.That(installer, Is.Not.Null, remedy);
            string[] create = ["create", "--yes", "--prefix", folder, "--override-channels", "--channel", "conda-forge"];
            var (code, output) = await Command.TryAsync("", "/", installer!, [.. create, .. packages]);
            Assert.That(code, Is.Zero, output);
        }

        return path;
    }

    private static bool Has(string path, string program) =>
        path.Split(':').Any(folder => File.Exists(Path.Combine(folder, program)));
}
