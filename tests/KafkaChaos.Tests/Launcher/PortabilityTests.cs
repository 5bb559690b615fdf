using System.Text.RegularExpressions;
using NUnit.Framework;

namespace KafkaChaos.Tests.Launcher;

/// <summary>The launcher must run on macOS, which has bash 3.2 and BSD's tools.</summary>
internal sealed class PortabilityTests
{
    private static IEnumerable<string> Scripts =>
    [
        Path.Combine(Repository.Root, "kafkachaos"),
        .. Directory.GetFiles(Path.Combine(Repository.Root, "harness", "launcher")),
    ];

    [TestCase(@"\b(declare|local) -\w*[Agnlu]", "declare -A ahead=()")]
    [TestCase(@"\b(BASHPID|EPOCH\w+|mapfile|readarray|coproc|globstar|wait -n)\b", "/proc/$BASHPID/fd")]
    [TestCase(@"\$\{\w+(,|\^|@\w|\[-)", "${name,,}")]
    [TestCase(@"&>>|\|&|;;?&|\[ -v |exec \{", "make |& tee")]
    [TestCase(@"\$\(case ", "$(case $1 in a) echo ;; esac)")]
    [TestCase(@"readlink -f|\btimeout \S|sed -[irz]|grep -\w*P|xargs -r|-printf|stat -c|date -d", "timeout 20 docker")]
    [TestCase(@"\b(cat|cp|find|grep|head|mkdir|mv|rm|sed|sort|tail|xargs) --\w", "sort --unique")]
    [TestCase(@"\bsed .*\\[sSwb+?]", @"sed '/^\s*$/d'")]
    [TestCase(@"paste -sd '.'(?! -)", "paste -sd ' ' <<<x")]
    public void Launcher_HasNoFeatureOfNewerBashOrGnu(string pattern, string example)
    {
        var code = Scripts.SelectMany(File.ReadLines).Where(line => !line.TrimStart().StartsWith('#'));

        Assert.That(example, Does.Match(pattern));
        Assert.That(code.Where(line => Regex.IsMatch(line, pattern)), Is.Empty);
    }

    [Test, SecondTier]
    public async Task Launcher_ThroughLinksAndWithoutLinuxPrograms_RunsTheTool()
    {
        using var machine = new PlayedMachine();
        foreach (var file in (string[])["programs/flock", "programs/setsid", "programs/mountpoint", "os-release"])
        {
            File.Delete(machine.At(file));
        }

        machine.HasDocker("no engine");
        await File.WriteAllTextAsync(machine.At("engine"), "");
        File.CreateSymbolicLink(machine.At("home/relative"), "../checkout/kafkachaos");
        File.CreateSymbolicLink(machine.At("absolute"), machine.At("home/relative"));

        var ended = await PlayedMachine.EndAsync(machine.Start("env", "BASH_COMPAT=32", machine.At("absolute"), "run"));

        Assert.That((ended.Code, ended.Output), Is.EqualTo((0, "the tool ran\n")), ended.Errors);
    }
}
