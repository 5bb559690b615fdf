using System.Globalization;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Reads plain StatefulSets and other workloads, as people write them or charts render them.</summary>
/// <param name="resources">Of all files.</param>
/// <param name="zones">Finds the zones of pods.</param>
/// <param name="context">Gets the remarks on what is no node.</param>
internal sealed class WorkloadReader(IReadOnlyList<Resource> resources, PodZones zones, ImportContext context)
{
    private static readonly string[] Servers = ["StatefulSet", "Deployment", "DeploymentConfig", "DaemonSet", "ReplicaSet", "ReplicationController", "Pod"];

    /// <param name="used">Gets the resources that were read.</param>
    public IEnumerable<FoundCluster> Read(HashSet<Resource> used)
    {
        // What kubectl prints has the same pods several times: as a StatefulSet, as pods, and as an operator's resource.
        var workloads = resources
            .Where(resource => (Servers.Contains(resource.Kind) || resource.Kind == "Job" || ZooKeeperOperators.Knows(resource)) && !HasOwner(resource))
            .ToList();
        used.UnionWith(workloads);

        // The same names in two namespaces are two installations. Otherwise, brokers may use the ZooKeepers of another one.
        var isRepeated = workloads.GroupBy(workload => workload.Name).Any(same => same.Select(workload => workload.Namespace).OfType<string>().Distinct().Count() > 1);
        foreach (var installation in workloads.GroupBy(workload => isRepeated ? workload.Namespace : null))
        {
            foreach (var cluster in ServerClusters.Of(ServersOf([.. installation])))
            {
                cluster.Name = installation.Key is null ? cluster.Name : $"{installation.Key}/{cluster.Name}";
                yield return cluster;
            }
        }
    }

    private bool HasOwner(Resource resource) => resource.Node.At("metadata", "ownerReferences").Items()
        .Any(owner => resources.Any(other => other.Kind == owner.TextAt("kind") && other.Name == owner.TextAt("name")));

    private IReadOnlyList<Server> ServersOf(List<Resource> workloads)
    {
        var containers = new ContainerServers(context);
        var pods = new List<Server>();
        foreach (var versions in workloads.GroupBy(workload => (workload.Kind, workload.Name)))
        {
            // A patch has the name of what it changes, but rarely an image.
            var workload = versions.FirstOrDefault(version => version.Pod.At("containers").Items().Any(container => container.At("image") is not null)) ?? versions.First();
            var own = PodsOf(workload, containers);
            if (own.Count > 0 && versions.Count() > 1)
            {
                var text = $"The {workload.Kind} {workload.Name} is in the files several times, and only one was read. Give what kubectl kustomize prints.";
                context.Remarks.Add(Remark.Unconfirmed(Part.Whole, text));
            }

            pods.AddRange(own);
        }

        return containers.Finish(WithVoters(pods));
    }

    private List<Server> PodsOf(Resource workload, ContainerServers containers)
    {
        if (ZooKeeperOperators.Knows(workload))
        {
            var (template, replicas, pod) = ZooKeeperOperators.Read(workload);
            return AsEnsemble(Replicate(workload, _ => template, replicas, pod), isCertain: true);
        }

        var all = new PodContainers(workload, resources).Read().ToList();
        if (workload.Kind == "Job")
        {
            all.ForEach(containers.AddHelper);
            return [];
        }

        var servers = all.Select(container => (Container: container, Server: containers.Read(container with { Ordinal = 0 }))).Where(found => found.Server is not null).ToList();
        var written = workload.Kind == "DaemonSet" ? Expressions.Unknown : workload.Spec.At("replicas") is { } count ? count.Text() : "1";
        var pods = new List<Server>();
        foreach (var (container, server) in servers)
        {
            var differs = container.Files.Count(file => file.IsConfiguration) > 1;
            var own = Replicate(workload, index => (differs ? containers.Read(container with { Ordinal = index }) : null) ?? server!, written, workload.Pod);
            own = own.ConvertAll(pod => pod with { Machine = pod.Machine ?? (servers.Count > 1 ? pod.Name : null) });
            pods.AddRange(server!.IsZooKeeper ? AsEnsemble(own, ZooKeeperContainer.SizeOf(container) == own.Count) : own.Select(WithRoleByVoters));
        }

        return pods;
    }

    private List<Server> Replicate(Resource workload, Func<int, Server> serverOf, string? replicas, YamlNode? pod)
    {
        var count = Numbers.OfNodes(Numbers.Count(replicas) ?? Numbers.UsualNodes, workload.Name);
        context.Remarks.AddRange(SettingRules.LeftOut(Part.Zones, "they have 0 replicas", count == 0 ? [workload.Name] : []));
        var others = resources.Where(other => other.Name != workload.Name && other.Pod is not null && !HasOwner(other));
        var placement = zones.Of(pod, LabelsOf(workload), workload.Spec.At("volumeClaimTemplates")) with
        {
            IsApart = workload.Kind == "DaemonSet",
            Neighbors = [.. others.Where(workload.IsNear).Select(LabelsOf)],
        };
        var services = ServicesOf(workload);
        var lacksSubdomain = LacksSubdomain(workload);
        var first = Math.Min(Numbers.Count(workload.Spec.TextAt("ordinals", "start")) ?? 0, int.MaxValue - count);
        var uncounted = Numbers.Count(replicas) is null ? $"The number of pods of {workload.Name} is not in the files." : null;
        return
        [
            .. from index in Enumerable.Range(first, count)
               let name = count == 1 && workload.Kind != "StatefulSet" ? workload.Name : $"{workload.Name}-{index}"
               let template = serverOf(index)
               select template with
               {
                   Name = name,
                   IsPod = true,
                   Service = workload.Kind == "StatefulSet" ? Deployments.OfPod(name, workload.Name, workload.Namespace) : new(),
                   Hosts = [name, .. services],
                   Subdomain = (workload.Spec.TextAt("serviceName"), workload.Namespace),
                   LacksSubdomain = lacksSubdomain,
                   Id = count == 1 ? template.Id : null,
                   Zone = placement.Zone ?? (placement.Seeks(placement, PodZones.IsPlace) ? null : template.Zone),
                   Limits = new() { Pods = placement },
                   Machine = placement.Machine,
                   CopiesInDoubt = uncounted ?? ListedBelow(first, workload, template) ?? template.CopiesInDoubt,
               },
        ];
    }

    // The number of pods still equals that of the listed voters, so nothing else would notice.
    private static string? ListedBelow(int firstOrdinal, Resource workload, Server pod)
    {
        var prefix = $"{workload.Name}-";
        var absent = pod.Members.Concat(ServerClusters.VotersOf(pod)).Select(voter => voter.Host.Split('.')[0]).FirstOrDefault(
            name => name.StartsWith(prefix, StringComparison.Ordinal) && Numbers.Count(name[prefix.Length..]) < firstOrdinal);
        return absent is null ? null : $"{absent} is listed as a voter, but the ordinals begin at {Text(firstOrdinal)}.";
    }

    private static PodLabels LabelsOf(Resource workload) => ZooKeeperOperators.Knows(workload)
        ? new(ZooKeeperOperators.LabelsOf(workload), workload.Namespace)
        : new((workload.Spec.At("template") ?? workload.Node).At("metadata", "labels").Values(), workload.Namespace);

    private IEnumerable<Resource> ServicesNear(Resource workload) =>
        resources.Where(resource => resource.Kind == "Service" && resource.IsNear(workload));

    private static bool Selects(Resource service, Resource workload) =>
        service.Spec.At("selector").Values() is { Count: > 0 } selector && selector.All(LabelsOf(workload).Values.Contains);

    // Without any such Service among the files, the team may keep it somewhere else.
    private bool LacksSubdomain(Resource workload)
    {
        var isNamed = ServicesNear(workload).ToLookup(service => service.Name == workload.Spec.TextAt("serviceName"));
        return isNamed.Contains(true)
            ? !isNamed[true].Any(service => service.Spec.At("selector") is null || Selects(service, workload))
            : isNamed[false].Any(service => service.Spec.TextAt("clusterIP") == "None" && Selects(service, workload));
    }

    private List<string> ServicesOf(Resource workload)
    {
        var selecting = ServicesNear(workload).Where(service => Selects(service, workload));
        string[] ofOperator = ZooKeeperOperators.Knows(workload) ? [$"{workload.Name}-client", $"{workload.Name}-headless"] : [];
        return [.. selecting.Select(service => service.Name), workload.Name, workload.Spec.TextAt("serviceName") ?? workload.Name, .. ofOperator];
    }

    // A start script usually makes the list of members from the number of pods.
    private static List<Server> AsEnsemble(List<Server> pods, bool isCertain)
    {
        if (pods.Count < 2 || pods[0].Members.Count > 0)
        {
            return pods;
        }

        List<Member> members = [.. pods.Select((pod, index) => new Member(Text(index + 1), pod.Name))];
        var doubt = isCertain ? null : $"The files have no list of members for {pods[0].Name} and the pods like it, so they are taken for one ensemble.";
        return pods.ConvertAll(pod => pod with { Members = members, CopiesInDoubt = pod.CopiesInDoubt ?? doubt });
    }

    // The same goes for the list of KRaft's voters.
    private static List<Server> WithVoters(List<Server> pods)
    {
        var unlisted = pods.FindAll(pod => !pod.IsZooKeeper && ServerClusters.IsKRaft(pod) && ServerClusters.VotersOf(pod).Count == 0);
        if (unlisted.Count < 2)
        {
            return pods;
        }

        var voters = string.Join(',', unlisted.Where(pod => pod.Role != NodeRole.Broker).Select((pod, index) => $"{Text(index)}@{pod.Name}"));
        var remark = Remark.Unconfirmed(Part.Zones, "controller.quorum.voters gets its value when the pods start. Every controller is assumed to be in it.");
        return pods.ConvertAll(pod => !unlisted.Contains(pod) ? pod : pod with
        {
            Settings = new Dictionary<string, string>(pod.Settings) { ["controller.quorum.voters"] = voters.Length > 0 ? voters : "0@controller" },
            Remarks = [.. pod.Remarks, remark],
        });
    }

    // If a script chooses the roles, the list of voters tells which pods are only brokers.
    private static Server WithRoleByVoters(Server pod) =>
        Expressions.Is(pod.Setting("process.roles")) && ServerClusters.VotersOf(pod) is { Count: > 0 } voters && !voters.Any(voter => pod.IsReachedAs(voter.Host))
            ? pod with { Role = NodeRole.Broker }
            : pod;

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
