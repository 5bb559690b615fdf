using System.CommandLine;

namespace KafkaChaos.Tool;

/// <summary><c>run clients</c>: client libraries side by side in one run.</summary>
internal sealed class RunClients : RunSubcommand
{
    private readonly Option<string?> _config = new("--client-config")
    {
        Description = "Your producer's .properties file, application.yml or appsettings.json.",
        HelpName = "file",
    };

    public RunClients()
        : base(
            ClientBatch.Name,
            "Compare how client libraries get through the same failures.",
            "run clients",
            "run clients --client-config application.yml --topology my-cluster.yaml") => Add(_config);

    protected override async Task<int> RunAsync(RunInvocation run, CancellationToken token)
    {
        var layouts = run.Layouts();
        if (layouts.Count > 1)
        {
            throw Refusal("compares clients on one cluster; give one --topology");
        }

        var notes = new Scenarios.Problems();
        var comparison = ClientBatch.Of(FirstOrDefault(layouts), run.Parsed.GetValue(_config), notes);
        var plan = run.PlanLaidOut(Name, new BatchInput([comparison.Item], notes.InOrder()));
        if (plan.Order.Count > 1)
        {
            throw Refusal("compares clients in one run; leave out --repeat, and give at most one --version");
        }

        TeamFolder.Check(TeamFile.Page(run.Folder.Clients));
        var result = await run.ExecuteAsync(plan, token);
        var code = await run.ShowAsync(plan, result);
        await ShowTableAsync(run, comparison, result);
        return code;
    }

    private static async Task ShowTableAsync(RunInvocation run, ClientComparison comparison, BatchResult result)
    {
        var page = run.Folder.Clients;
        if (await comparison.ReadAsync(result, CancellationToken.None) is not { } table)
        {
            // The page of an earlier run must not pass for this one's.
            TeamFolder.Delete(TeamFile.Page(page));
            return;
        }

        var document = ClientsDocument.Of(table, page);
        WholeFile.Write(page, HtmlRenderer.Page(document));
        if (run.IsForPeople)
        {
            Console.Out.WriteLine();
            TerminalRenderer.Write(StandardOutput.Console(), document, Details.AreWanted(run.Parsed));
        }
    }
}
