using Docker.DotNet.Models;
using KafkaChaos.Clusters;
using KafkaChaos.Tests.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

public sealed class ProcessFeedTests
{
    [TestCase("start 0, oom 9.9, die 10 137", 137, true, "exit code 137, out of memory")]
    [TestCase("start 0, die 10 137", 137, false, "exit code 137")]
    [TestCase("start 0, oom 2, die 10 137", 137, false, "exit code 137", Description = "a tool in the container died")]
    [TestCase("start 0, oom 9.9, die 10 1", 1, false, "exit code 1")]
    [TestCase("start 0, oom 8, die 8.1 137, start 9, die 10 137", 137, false, "exit code 137")]
    public void Exit_AfterDockersEvents_HasExitCodeAndOomFlag(string events, long code, bool oomKilled, string detail)
    {
        using var docker = new PaperEngine();
        var told = new List<ProcessEvent>();
        var feed = new ProcessFeed(docker.Engine, new RunIdentity("0badcafe", "owner"), told.Add);

        foreach (var words in events.Split(", "))
        {
            feed.Take(MessageOf(words.Split(' ')));
        }

        Assert.That((told[^1].ExitCode, told[^1].OomKilled, told[^1].Detail), Is.EqualTo(((long?)code, (bool?)oomKilled, detail)));
        Assert.That(told.Select(process => process.Running), Is.EqualTo(told.Select((_, place) => place % 2 == 0)));
    }

    private static Message MessageOf(string[] words)
    {
        var attributes = new Dictionary<string, string> { [RunIdentity.NodeLabel] = "kafka-a-1" };
        if (words is [_, _, var exitCode])
        {
            attributes["exitCode"] = exitCode;
        }

        var seconds = double.Parse(words[1], System.Globalization.CultureInfo.InvariantCulture);
        return new Message { Action = words[0], TimeNano = (long)(seconds * 1e9), Actor = new Actor { Attributes = attributes } };
    }
}
