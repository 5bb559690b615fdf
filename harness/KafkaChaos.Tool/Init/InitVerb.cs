using System.CommandLine;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary><c>init [FILES]</c>: writes a topology, a nightly suite and its workflow into a team's repository.</summary>
internal static class InitVerb
{
    public const string UsualFolder = ImportSnapshot.UsualFolder;
    public const string Accept = "--accept";

    public static Command Create()
    {
        var folder = new Option<string>("--folder")
        {
            Description = "Where to write the topology and the suite.",
            HelpName = "folder",
            DefaultValueFactory = _ => UsualFolder,
        };
        var accept = new Option<bool>(Accept)
        {
            Description = "Only write the snapshot again, so that the gate takes today's files, and store --confirm.",
        };
        var verb = new Verb(
            "init",
            "Set up a nightly test in your repository. Only its --accept options change files.",
            "init",
            "init deploy/kafka.yaml --zones a,b,c --same-site none --ci gitlab",
            "init --service billing --input orders --output invoices") { folder, accept };
        var (cluster, service, workflow) = (new InitCluster(verb), new InitService(verb), new InitWorkflow(verb));
        var (clients, harm) = (new InitClients(verb), new InitHarm(verb));
        verb.SetAction(async (parsed, token) =>
        {
            // Nothing is written before the last answer is known to be right.
            var draft = new InitDraft(parsed.GetValue(folder)!);
            if (parsed.GetValue(accept))
            {
                return harm.GivenOption(parsed) is { } option
                    ? throw Refusal.Of(option, $"not with {Accept}, which only writes the snapshot; run one after the other")
                    : Show(parsed, new Document().Paragraph(cluster.Accept(parsed, draft)));
            }

            if (harm.AmendGivenSuite(parsed) is { } amended)
            {
                return Show(parsed, amended.Save());
            }

            using (var heartbeat = new Heartbeat("searching the repository"))
            {
                var repository = cluster.ReadRepository(parsed);
                heartbeat.Activity = "preparing the suite";
                var chosen = service.Choose(parsed, repository, draft);
                var layout = cluster.Add(parsed, repository, draft, isOptional: chosen is not null);
                if (layout is not null)
                {
                    clients.Add(parsed, draft, layout.Read());
                    harm.Add(parsed, draft, layout);
                }

                InitSuite.Add(draft, layout, chosen);
                await workflow.AddAsync(parsed, draft, token);
            }

            draft.Notes.Add($"Next, run the suite once:\n  {InitDraft.CommandLine(RunVerb.Name, draft.SuitePath)}");
            var code = Show(parsed, draft.Save());
            draft.Warnings.ForEach(Prompt.Tell);
            return code;
        });
        return verb;
    }

    private static int Show(ParseResult parsed, Document document)
    {
        TerminalRenderer.Write(StandardOutput.Searchable(), document, Details.AreWanted(parsed));
        return ExitCode.Passed;
    }
}
