using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

public sealed class BrowserTests
{
    [TestCase("DISPLAY=:0", null)]
    [TestCase("WAYLAND_DISPLAY=wayland-0 CI=false", null)]
    [TestCase("", "There is no desktop here.")]
    [TestCase("DISPLAY=:0 CI=true", "This is a CI job.")]
    [TestCase("DISPLAY=localhost:10.0 SSH_CONNECTION=10.0.0.1", "This is an SSH session.")]
    public void ABrowserIsStartedOnlyWhereSomebodySeesIt(string environment, string? obstacle)
    {
        var variables = environment.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(one => one.Split('=')).ToDictionary(one => one[0], one => one[1]);
        Assert.That(Tool.Browser.Obstacle(variables.GetValueOrDefault), Is.EqualTo(obstacle));
    }

    [Test]
    public void Browser_OnMacOSOrWindows_NeedsNoDisplayVariable() =>
        Assert.That(Tool.Browser.Obstacle(_ => null, isLinux: false), Is.Null);
}
