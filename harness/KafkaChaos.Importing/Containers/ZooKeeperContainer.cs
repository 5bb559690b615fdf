using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Importing;

/// <summary>Works out the settings with which a container would start ZooKeeper.</summary>
internal static class ZooKeeperContainer
{
    public static IReadOnlyList<string> IdVariables { get; } = ["ZOO_MY_ID", "ZOO_SERVER_ID", "ZOOKEEPER_SERVER_ID"];

    public static IReadOnlyList<string> ListVariables { get; } = ["ZOO_SERVERS", "ZOOKEEPER_SERVERS"];

    public static Server Read(Container container, ImportContext context)
    {
        var mounted = MountedConfiguration.OfZooKeeper(container);
        if (mounted.File?.Source is { } source)
        {
            context.Use(source);
        }

        var variables = new Dictionary<string, string>(container.Environment);
        ScriptSettings.Apply(variables, ScriptSettings.Variables(container).Where(variable => !Expressions.Is(variable.Value)).ToDictionary());

        // The images only make a zoo.cfg from variables if they find none.
        var isIgnored = container.Image.IsOfficialZooKeeper && mounted.File?.Path == "/conf/zoo.cfg";
        var settings = isIgnored ? [] : ImageSettings.ZooKeeper(variables);
        var facts = container.Image is { IsOfficialZooKeeper: false, IsConfluent: false }
            ? BitnamiZooKeeper.Expand(settings)
            : [];
        Defaults.Over(settings, mounted.Settings);
        var ofScript = ScriptSettings.Settings(container, name => SettingRules.DescribesNode(name) ? name : SettingNames.OfZooKeeper(name));
        ScriptSettings.Apply(settings, ofScript);

        var list = ListVariables.Select(variables.GetValueOrDefault).FirstOrDefault(text => text is { Length: > 0 });
        var members = MemberLists.OfSettings(settings) is { Count: > 0 } lines ? lines : MemberLists.OfImages(list);
        var isComputed = members is [{ Host: var only }] && Expressions.Is(only);
        var ofOfficialImage = mounted.File is null ? Vendor.ZooKeeperImage : Vendor.ZooKeeper;
        var defaults = container.Image.IsOfficialZooKeeper ? ofOfficialImage.Fill(settings) : [];
        var hasOwnImage = !container.IsBuilt && !container.Image.Name.Contains("kafka", StringComparison.Ordinal);
        if (container.Image.IsOfficialZooKeeper && mounted.File is null && members.Any(member => member.Client is null))
        {
            facts.Add((new(ZooKeeperFact.ImageWithoutClientPort, null), "ZOO_SERVERS"));
        }

        facts.AddRange(
            from word in variables.Keys.Concat(container.Files.Select(file => file.Name))
            where word is "ZOO_LOG4J_PROP" or "log4j.properties"
            select (new StatedSetting(ZooKeeperFact.Log4J, null), word));
        return new Server(container.Name, NodeRole.Voter)
        {
            Id = IdVariables.Select(variables.GetValueOrDefault).FirstOrDefault(id => Numbers.Count(id) is not null),
            Release = ContainerReleases.ZooKeeper(container),
            Image = container.Image,
            Settings = settings,
            Resources = ZooKeeperResources.OfContainer(container, variables),
            Start = StartOf(container, variables, mounted) with { Facts = facts },
            Members = isComputed ? [] : members,
            CopiesInDoubt = isComputed ? $"{container.Name} gets its list of members when it starts." : null,
            Remarks = [.. mounted.Remarks, .. defaults, .. hasOwnImage ? container.Image.Offer(Part.ZooKeeper) : []],
        };
    }

    /// <summary>How many members an image is told to list by itself, as by <c>--servers=3</c>; null if it is not.</summary>
    public static int? SizeOf(Container container) =>
        Numbers.Count(container.Environment.GetValueOrDefault("ZK_REPLICAS") ?? Servers.Match(container.Script).Groups[1].Value);

    private static ZooKeeperStart StartOf(
        Container container, Dictionary<string, string> variables, MountedConfiguration mounted)
    {
        var options = ZooKeeperResources.JavaOptions(ZooKeeperResources.VariablesOf(container, variables));

        // Images have further variables for options. Those of the other family of start scripts have no effect.
        var further =
            from variable in variables
            where variable.Key is not ("KAFKA_OPTS" or "JVMFLAGS" or "SERVER_JVMFLAGS" or "CLIENT_JVMFLAGS")
            select variable.Value;
        var start = new ZooKeeperStart(string.Join(' ', [.. further, options, container.Script]));
        var files = container.Files.Where(file => start.Reads(file.Name)).Prepend(mounted.File);
        var hasKnownImage =
            container.Image.IsOfficialZooKeeper || container.Image.IsBitnami || container.Image.IsConfluent;
        return start with
        {
            Files = [.. files.Select(file => file?.Source).OfType<string>().Select(Path.GetFullPath)],
            IsComplete = mounted.Remarks.Count == 0 && (mounted.File is not null || hasKnownImage)
                && !ZooKeeperStart.HidesOptions(options),
        };
    }

    private static Regex Servers => field ??= new(@"--servers[= ]([0-9]+)", RegexOptions.CultureInvariant);
}
