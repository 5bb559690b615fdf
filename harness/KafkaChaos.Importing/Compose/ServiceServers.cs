using System.Globalization;
using System.Text.RegularExpressions;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Finds the brokers, controllers and ZooKeepers among services, and how many of each run where.</summary>
internal static class ServiceServers
{
    public static IReadOnlyList<Server> Of(IReadOnlyList<ComposeService> services, ImportContext context)
    {
        var containers = new ContainerServers(context);
        var nodes = new List<(ComposeService Service, Server Server)>();
        foreach (var service in services)
        {
            var container = ServiceContainer.Of(service);
            var named = container.Files.Where(file => file.IsConfiguration
                ? container.AllScripts.Contains(file.Path, StringComparison.Ordinal)
                : file.IsNamedIn(container.AllScripts));
            context.Include([.. service.EnvironmentFiles, .. named.Select(file => file.Source).OfType<string>()]);
            context.Override(service.Overridden());
            if (containers.Read(container) is { } server)
            {
                context.Mounted.UnionWith(
                    container.Files.Select(file => file.Source).OfType<string>().Select(Path.GetFullPath));
                nodes.Add((service, Deployed(service, server) with { Service = CommandsOf(service, context) }));
            }
            else
            {
                var programs = named.Select(file => file.Source).OfType<string>()
                    .Where(path => container.IsBuilt || FileTriage.IsSourceCode(path));
                context.Applications.UnionWith(programs.Select(Path.GetFullPath));
            }
        }

        var idle = nodes.FindAll(node => node.Server.Copies == 0);
        context.Remarks.AddRange(SettingRules.LeftOut(Part.Zones, "they have 0 replicas", idle.Select(node => node.Service.Name)));
        var running = nodes.Except(idle).ToList();
        if (running.DistinctBy(node => Remark.List(ProfilesOf(node.Service))).Count() > 1)
        {
            var optional = Remark.List(running.Where(node => ProfilesOf(node.Service).Any()).Select(node => node.Service.Name));
            context.Remarks.Add(Remark.Unconfirmed(Part.Zones, $"These services only start with a profile, and are assumed to run: {optional}."));
        }

        // Files for several machines may call each service by the same name.
        var servers = containers.Finish(running.ConvertAll(node => WithLimits(node.Service, node.Server, running)));
        return
        [
            .. servers.Select((server, index) => servers.Take(index).Any(other => other.Name == server.Name)
                ? server with { Name = $"{server.Name}-{server.Id ?? (index + 1).ToString(CultureInfo.InvariantCulture)}" }
                : server),
        ];
    }

    private static Server Deployed(ComposeService service, Server server)
    {
        var written = service.TextAt("deploy", "replicas") ?? service.TextAt("scale") ?? "1";
        var count = Numbers.Count(written);
        var isEverywhere = service.TextAt("deploy", "mode") == "global";
        var doubt = isEverywhere ? $"{service.Name} runs once on each machine that fits (mode: global)."
            : count is null ? $"The number of replicas of {service.Name} has no value."
            : null;
        return server with
        {
            Hosts = service.Hosts,
            // A constraint says where a node is. Its rack only says what it claims.
            Zone = Constraint(service, OfZone) ?? server.Zone,
            Machine = Constraint(service, OfMachine),
            Copies = Numbers.OfNodes(count ?? Numbers.UsualNodes, service.Name),
            Fleet = isEverywhere ? string.Join('\n', ConstraintsOf(service).Order(StringComparer.Ordinal)) : null,
            CopiesInDoubt = doubt ?? server.CopiesInDoubt,
        };
    }

    // A swarm has other commands. By default, Compose kills a node after 10 s, which a broker's shutdown may outlast.
    private static NodeService CommandsOf(ComposeService service, ImportContext context)
    {
        var files = service.Layers.Select(layer => layer.Node.At.File).Distinct().Where(file => !context.IsUsed(file));
        var compose = "docker compose" + string.Concat(files.Select(file => $" -f {ShellText.Quoted(context.NameOf(file))}"));
        var name = ShellText.Quoted(service.Name);
        var timeout = service.At("stop_grace_period") is null ? " --timeout 300" : "";
        return (service.At("deploy", "placement") ?? service.At("deploy", "mode")) is not null ? new() : new()
        {
            Stop = $"{compose} stop{timeout} {name}",
            Start = $"{compose} up --detach --no-deps {name}",
        };
    }

    // Without rules of a swarm, the services of one file run on one machine, unless the team starts each somewhere else.
    private static Server WithLimits(ComposeService service, Server server, List<(ComposeService Service, Server Server)> all)
    {
        var alike = all.Where(other => other.Server.IsZooKeeper == server.IsZooKeeper
            && FilesOf(other.Service).Intersect(FilesOf(service)).Any());
        var company = alike.Sum(other => other.Server.Copies);
        var isOnePerMachine = server.Fleet is not null || service.TextAt("deploy", "placement", "max_replicas_per_node") == "1";
        var isApart = company == 1 || server.Machine is not null || (isOnePerMachine && company == server.Copies);
        var mayBeCopied = company == 1 && server.Role == NodeRole.Broker && ComposeReader.HasOpenId(service);
        return server with
        {
            CopiesInDoubt = mayBeCopied
                ? $"The id of {service.Name} has no value, so its file may run on several machines."
                : server.CopiesInDoubt,
            Unreachable =
            [
                .. all.Where(other => FilesOf(other.Service).Intersect(FilesOf(service)).Any() && AreCutOff(service, other.Service))
                    .SelectMany(other => other.Server.Hosts.Take(1)),
            ],
            Limits = new()
            {
                IsPinned = Constraint(service, OfZone) is not null,
                MayShareMachine = isApart ? null : "Compose runs these services on one machine",
            },
        };

        static IEnumerable<string> FilesOf(ComposeService service) => service.Layers.Select(layer => layer.Node.At.File);
    }

    private static bool AreCutOff(ComposeService service, ComposeService other)
    {
        var (own, others) = (NetworksOf(service), NetworksOf(other));

        // A mode such as service:NAME takes the networks of another container.
        var areKnown = !own.Concat(others).Any(name => Expressions.Is(name) || name.Contains(':', StringComparison.Ordinal));
        return areKnown && !own.Intersect(others).Any();
    }

    private static List<string> NetworksOf(ComposeService service)
    {
        var names = service.Layers.Select(layer => layer.Node.At("networks")).SelectMany(networks => networks is YamlMap
            ? networks.Entries().Select(entry => entry.Key.Value)
            : networks.Items().Select(item => item.Text() ?? ""));
        return service.TextAt("network_mode") is { } mode ? [mode] : [.. names.Select(service.Variables.Fill).DefaultIfEmpty("default")];
    }

    private static IEnumerable<string> ProfilesOf(ComposeService service) => service.At("profiles").Items().Select(profile => profile.Text() ?? "");

    private static IEnumerable<string> ConstraintsOf(ComposeService service) =>
        service.At("deploy", "placement", "constraints").Items().Select(constraint => service.Variables.Fill(constraint.Text() ?? ""));

    private static string? Constraint(ComposeService service, Regex what) =>
        ConstraintsOf(service).Select(constraint => what.Match(constraint)).FirstOrDefault(found => found.Success)?.Groups["value"].Value.Trim();

    private static Regex OfZone => field ??= new(
        @"^(?:node|engine)\.labels\.[\w.-]*(?:zone|az|rack|dc|datacenter|region|site)\s*==\s*(?<value>.+)",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase);

    private static Regex OfMachine => field ??= new(
        @"^node\.(?:hostname|id)\s*==\s*(?<value>.+)", RegexOptions.CultureInvariant);
}
