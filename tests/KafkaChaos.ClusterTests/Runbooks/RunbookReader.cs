using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Pastes what <c>plan --move-to</c> printed into the shells of a <see cref="ForeignCluster"/>.</summary>
/// <param name="cluster">Where.</param>
/// <param name="nodeNamed">Finds the machine of a node of the runbook.</param>
/// <param name="page">The runbook as people read it, which must have every command of its JSON form.</param>
internal sealed class RunbookReader(ForeignCluster cluster, Func<string, ForeignNode> nodeNamed, string page)
{
    public static List<string> Texts(JsonNode? list) => [.. list!.AsArray().GetValues<string>()];

    /// <exception cref="InvalidDataException">A check printed something else, so that nothing after it was done.</exception>
    public async Task FollowAsync(JsonNode? instructions)
    {
        foreach (var instruction in instructions!.AsArray())
        {
            await TestContext.Progress.WriteLineAsync($"{DateTime.UtcNow:T} {instruction!["text"]}");
            await DoAsync(instruction, Texts(instruction["nodes"]).ConvertAll(name => nodeNamed(name)));
        }
    }

    private async Task DoAsync(JsonNode instruction, List<ForeignNode> nodes)
    {
        // Waits are always commands, and name no action.
        switch ((string?)instruction["action"] ?? "shell")
        {
            case "shell":
                await Task.WhenAll(nodes.DefaultIfEmpty().Select(node => PasteAsync(node, instruction)));
                break;
            case "only-if":
                await FollowAsync((await cluster.RunAsync(null, Printed(instruction))).Length > 0 ? instruction["then"] : new JsonArray());
                break;
            case "copy":
                var model = nodeNamed((string)instruction["from"]!);
                var own = $"/^(listeners|advertised|dataDir|log.dirs)/s/{model.Host}/{nodes[0].Host}/";
                await cluster.RunAsync(nodes[0], $"sed -E '{own}' {cluster.ConfigOf(model)} >$CONFIG");
                break;
            case "edit":
                await Task.WhenAll(nodes.Select(node => EditAsync(node, instruction)));
                break;
            case "start":
                await Task.WhenAll(nodes.Select(cluster.StartAsync));
                await FollowAsync(instruction["waits"]);
                break;
            case "stop":
                await Task.WhenAll(nodes.Select(node => cluster.StopAsync(node)));
                break;
            case "restart":
                Assert.That(instruction["modes"], Is.Null, "No test here restarts an ensemble.");
                var controller = instruction["controller"] is { } finder ? await cluster.RunAsync(null, Printed(finder)) : null;
                Assert.That(controller, Is.Null.Or.Match("^[0-9]+$"));
                foreach (var node in nodes)
                {
                    await cluster.StopAsync(node);
                    await cluster.StartAsync(node);
                    await FollowAsync(instruction["waits"]);
                }

                await (instruction["election"] is { } election ? PasteAsync(null, election) : Task.CompletedTask);
                break;
            case var other:
                Assert.That(other, Is.EqualTo("note"));
                break;
        }
    }

    private async Task PasteAsync(ForeignNode? node, JsonNode command)
    {
        var lines = Printed(command);
        if (command["prints"] is null)
        {
            await cluster.RunAsync(node, lines);
        }
        else if ((bool?)command["repeats"] == true)
        {
            await Wait.UntilAsync($"{command["text"]}", TimeSpan.FromSeconds(90), _ => PollAsync(), CancellationToken.None);
        }
        else if (await PollAsync() is { Holds: false } failed)
        {
            throw new InvalidDataException($"{command["text"]} It printed {failed.Seen}");
        }

        async Task<Look> PollAsync()
        {
            var output = ShellOutput.Of((await cluster.TryAsync(node, lines)).Output, null);
            return new(output.Is(Texts(command["prints"]).Select(Filled)), $"{output}");
        }
    }

    private Task<string> EditAsync(ForeignNode node, JsonNode edit)
    {
        var lines = Printed(edit).ConvertAll(Filled);
        var keys = Texts(edit["removes"]).Concat(lines.Select(line => line.Split('=')[0]))
            .Select(key => Regex.Escape(key).Replace(@"\*", ".*", StringComparison.Ordinal));
        return cluster.RunAsync(
            node, [$"sed -Ei '/^({string.Join('|', keys)})=/d' $CONFIG", .. lines.Select(line => $"echo '{line}' >>$CONFIG")]);
    }

    private List<string> Printed(JsonNode instruction)
    {
        var lines = Texts(instruction["lines"]);
        Assert.That(lines.Where(line => !page.Contains(line, StringComparison.Ordinal)), Is.Empty);
        return lines;
    }

    private string Filled(string line) => Model.Placeholder.Fill(line, variable => cluster.Variables[variable]);
}
