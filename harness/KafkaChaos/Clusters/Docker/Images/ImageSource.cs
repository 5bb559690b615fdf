using System.Net;
using Docker.DotNet;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Gets the image of a kind, version and flavour of node: one at hand, else pulled, else built from a distribution: one at hand, else the archive that Apache publishes.</summary>
/// <remarks>A mirror that somebody named goes before an image that was built: it is asked even where the latter is at hand.</remarks>
/// <param name="engine">Where images are looked for, pulled to and built.</param>
/// <param name="home">The project's folder, which holds <c>offline/images/build</c>; null where only pulling is possible.</param>
/// <param name="say">Told what takes time, a line each.</param>
internal sealed class ImageSource(DockerEngine engine, string? home, Action<string> say)
{
    /// <summary>The built-in scenario that needs nothing but Debian's packages.</summary>
    internal const string ZooKeeperOnlyScenario = "lose-one-zone-zookeeper-only";

    // apache/kafka is published from this version on.
    private static Version FirstOfficialKafka { get; } = new(3, 7, 0);

    /// <summary>Where official images are pulled from.</summary>
    internal ImageMirror Mirror { get; init; } = ImageMirror.Parse(Environment.GetEnvironmentVariable(ImageMirror.Variable));

    /// <summary>Whether Debian's ZooKeeper may run in place of a version of which there is no distribution: only where there are no brokers.</summary>
    public bool StandIn { get; init; }

    /// <summary>Pulls the official images.</summary>
    internal ImagePull Pull { get; init; } = new(engine, say);

    /// <summary>Where distributions are.</summary>
    internal Distributions Distributions { get; init; } = Distributions.Of(home);

    /// <summary>Where the archives are that Apache publishes.</summary>
    internal ArchiveSource Archives { get; init; } = new(Distributions.Of(home).Folder, say);

    /// <summary>Whether the engine has an image of that name.</summary>
    internal Func<string, CancellationToken, Task<bool>> Has { get; init; } = (reference, token) => IsHereAsync(engine, reference, token);

    /// <summary>Runs <c>offline/images/build</c> with these arguments.</summary>
    internal Func<IReadOnlyList<string>, CancellationToken, Task<(bool Done, string Output)>> Build { get; init; } =
        (arguments, token) => ImageScript.RunAsync(engine.Endpoint, home, () => say($"image {string.Join(' ', arguments)}: building from Debian and the distribution"), arguments, token);

    /// <summary>Of all releases that a run's nodes ever have.</summary>
    /// <param name="releases">Of the topology's nodes, at their launch or later.</param>
    /// <exception cref="EnvironmentException">One of them can be had in no way that its flavour allows.</exception>
    internal static async Task<IReadOnlyDictionary<Release, NodeImage>> GetAllAsync(
        DockerEngine engine, Topology topology, IEnumerable<Release> releases, string? home, Action<string> say, CancellationToken token)
    {
        var source = new ImageSource(engine, home, say) { StandIn = !topology.Brokers.Any() };
        var images = new Dictionary<Release, NodeImage>();

        // Kafka has no substitute, so a machine that lacks both images must hear of Kafka's.
        foreach (var release in releases.OrderBy(release => release.Kind != NodeKind.Kafka))
        {
            var flavour = topology.FlavourOf(release.Kind);
            images[release] = TeamImage.Of(topology, release) is { } named
                ? await new TeamImageSource(engine, source.Mirror, say).GetAsync(release, named, token)
                : await source.GetAsync(release.Kind, release.QualifiedVersion, flavour, token);
        }

        return images;
    }

    /// <summary>Of all releases that a scenario's nodes and clients ever have.</summary>
    internal static async Task<IReadOnlyDictionary<Release, NodeImage>> GetAllAsync(
        DockerEngine engine, Scenario scenario, string? home, Action<string> say, CancellationToken token)
    {
        var topology = scenario.Topology;
        var images = await GetAllAsync(engine, topology, scenario.NodeReleases, home, say, token);

        // A team has no image of a release that only a client runs.
        var ofClients = scenario.Releases.Except(scenario.NodeReleases);
        var flavour = topology.FlavourOf(NodeKind.Kafka) is var own and not ImageFlavour.Confluent ? own : ImageFlavour.Any;
        var plain = topology with { Kafka = topology.Kafka is { } kafka ? kafka with { Image = flavour, TeamImage = null } : null };
        return images.Concat(await GetAllAsync(engine, plain, ofClients, home, say, token)).ToDictionary();
    }

    /// <summary>A text that changes with an image's content, even under the same tag.</summary>
    /// <remarks>An image that we build gets a new id on each machine, so what it is made of stands for it.</remarks>
    internal static async Task<string> IdentifyAsync(DockerEngine engine, Release release, NodeImage image, CancellationToken token)
    {
        // A team's image may have inherited the label.
        if (image.Id is { } id)
        {
            return id;
        }

        if (image.Reference == NodeImage.OfArchive(release.Kind, release.QualifiedVersion).Reference)
        {
            return image.Reference;
        }

        var found = await engine.Client.Images.InspectImageAsync(image.Reference, token);
        var isBuilt = image.Reference == NodeImage.Built(release.Kind, release.QualifiedVersion).Reference;
        return isBuilt && found.Config?.Labels?.TryGetValue("kafkachaos.content", out var content) == true ? content : found.ID;
    }

    /// <param name="kind">Of which nodes.</param>
    /// <param name="version">As the topology asks for it.</param>
    /// <param name="flavour">An official image is only pulled, a built one only built; none is ever taken for the other.</param>
    /// <param name="token">Ends a pull or a build.</param>
    /// <exception cref="EnvironmentException">The image can be had in no way that the flavour allows.</exception>
    public async Task<NodeImage> GetAsync(NodeKind kind, string version, ImageFlavour flavour, CancellationToken token)
    {
        var (official, built) = Ways(Mirror, kind, version, flavour);
        if (await IsHereAsync(official, token))
        {
            return official!;
        }

        var here = await BuiltHereAsync(kind, version, built, token);
        if (here is not null && !(official is not null && Mirror.Named))
        {
            return here;
        }

        PullFailure? failure = null;
        if (official is not null)
        {
            failure = await PullAsync(official, token);
            if (failure is null)
            {
                return official;
            }

            if (here is not null)
            {
                say(failure.Notice(official.Reference, $"running {here.Reference}, which was built here,"));
                return here;
            }

            if (built is not null)
            {
                say(failure.Notice(official.Reference, "trying to build one"));
            }
        }

        // A registry that is only busy may well have the image, so no other software runs in its place.
        var mayPass = failure?.Kind == PullFailureKind.Temporary;
        var build = built is null
            ? new ImageBuild(null, []) { LacksSource = true }
            : await BuildAsync(kind, version, StandIn && !mayPass, token);
        NodeImage[] possible = [NodeImage.Built(kind, version), NodeImage.OfArchive(kind, version), NodeImage.Debian];
        return possible.FirstOrDefault(image => image.Reference == build.Reference)
            ?? throw NoImage(kind, version, flavour, failure, build.Refusals, build.LacksSource && !mayPass);
    }

    private EnvironmentException NoImage(
        NodeKind kind, string version, ImageFlavour flavour, PullFailure? failure, IEnumerable<string> ofBuild, bool lacksSource)
    {
        var refusals = failure is null ? ofBuild : ofBuild.Prepend($"pull:  {failure}");
        var (official, built) = Ways(Mirror, kind, version, flavour);
        var remedy = Remedy(Mirror, kind, version, official, built, failure);
        var instead = StandIn ? "" : $"; or try a ZooKeeper-only scenario: {ToolName.Here} run {ZooKeeperOnlyScenario}";
        var image = kind == NodeKind.Kafka ? Prerequisite.KafkaImage : Prerequisite.ZooKeeperImage;
        return new EnvironmentException(
            $"There is no image for {NodeImage.Official(kind, version).Software}{(flavour == ImageFlavour.Any ? "" : $" of the flavour {flavour.ToString().ToLowerInvariant()}")}.",
            string.Join(", ", new[] { official is null ? null : $"{official.Reference} (pull)", built is null ? null : $"{built.Reference} (build)" }.OfType<string>()),
            string.Join('\n', refusals).Replace("\n", "\n            ", StringComparison.Ordinal),
            flavour switch
            {
                ImageFlavour.Official => "a registry of images that can be reached and has it",
                ImageFlavour.Built => "the distribution's archives",
                ImageFlavour.Confluent => "a version of Confluent Platform, such as 7.9.0",
                _ => "a registry of images that can be reached and has it, or the distribution's archives",
            },
            $"{remedy}{instead}; {ToolName.Here} plan needs no image")
        {
            Unavailable = lacksSource ? new(image, remedy) : null,
        };
    }

    /// <summary>The image that the engine has already; null where it has none.</summary>
    public async Task<NodeImage?> FindAsync(NodeKind kind, string version, ImageFlavour flavour, CancellationToken token)
    {
        var (official, built) = Ways(Mirror, kind, version, flavour);
        return await IsHereAsync(official, token) ? official : await BuiltHereAsync(kind, version, built, token);
    }

    /// <summary>Builds an image for the program that runs on Docker's machine.</summary>
    internal Task<ImageBuild> AnswerAsync(LinkRequest.BuildImage wanted, CancellationToken token)
    {
        var (kind, version, standIn) = wanted;
        return BuildAsync(kind, version, standIn, token);
    }

    /// <summary>What may be pulled, and what may be built; null where the flavour excludes it.</summary>
    internal static (NodeImage? Official, NodeImage? Built) Ways(ImageMirror mirror, NodeKind kind, string version, ImageFlavour flavour) => (
        flavour is ImageFlavour.Any or ImageFlavour.Official ? mirror.Official(kind, version) : null,
        flavour is ImageFlavour.Any or ImageFlavour.Built ? NodeImage.Built(kind, version) : null);

    /// <summary>What can be done where there is no image.</summary>
    internal static string Remedy(
        ImageMirror mirror, NodeKind kind, string version, NodeImage? official, NodeImage? built, PullFailure? failure = null)
    {
        var archive = new ReleaseArchive(new(kind, version));
        var pull = official is null ? null
            : kind == NodeKind.Kafka && Version.TryParse(version, out var asked) && asked < FirstOfficialKafka
            ? $"there is no official image of Kafka {version} in any registry, they begin with {FirstOfficialKafka}: ask for a later version"
            : failure?.Kind is PullFailureKind.Temporary or PullFailureKind.Refused ? failure.Remedy(official.Reference)
            : failure?.Kind is PullFailureKind.Unreachable ? $"{failure.Remedy(official.Reference)}; or name a registry that has it in {ImageMirror.Variable}"
            : mirror.Named ? $"put {official.Reference} into that registry (or set {ImageMirror.Variable} to another, or unset it)"
            : $"name a registry that has it in {ImageMirror.Variable}";
        var build = built is null ? "leave image out of the topology, so that an image is built here"
            : $"name a server that has {archive.Path} in {ArchiveSource.Variable}; or save {archive.Name} and its {ReleaseArchive.SumEnding} file in a folder, and name that in {Distributions.Variable}";
        return pull is null ? build : $"{pull}; or {build}";
    }

    // Of the two that may be, the one that starts faster.
    private async Task<NodeImage?> BuiltHereAsync(NodeKind kind, string version, NodeImage? built, CancellationToken token) =>
        built is null || await IsHereAsync(built, token) ? built
        : NodeImage.OfArchive(kind, version) is var other && await IsHereAsync(other, token) ? other
        : null;

    private async Task<ImageBuild> BuildAsync(NodeKind kind, string version, bool standIn, CancellationToken token)
    {
        // Only the user's machine has their distributions, and keeps downloads.
        if (LinkedMachine.Current is { } user)
        {
            return await user.AskAsync<ImageBuild>(new LinkRequest.BuildImage(kind, version, standIn), token);
        }

        if (Distributions.Find(kind, version) is not null)
        {
            var (done, output) = await Build([kind == NodeKind.Kafka ? "kafka" : "zookeeper", version], token);
            return done ? new(NodeImage.Built(kind, version).Reference, []) : new(null, [$"build: {output}"]);
        }

        var (missing, refusal) = await new ArchiveImage(engine, home, say) { Mirror = Mirror, Has = Has }.MakeAsync(new(kind, version), Archives, token);
        if ((missing ?? refusal) is not { } why)
        {
            return new(NodeImage.OfArchive(kind, version).Reference, []);
        }

        return missing is not null && kind == NodeKind.ZooKeeper && standIn
            ? await StandInAsync(version, missing, token)
            : new(null, [$"build: {why}"]) { LacksSource = missing is not null };
    }

    // Asked for last and every time: a stand-in that is at hand must not keep the right version from being found,
    // nor hide that it is there and cannot be used.
    private async Task<ImageBuild> StandInAsync(string version, string missing, CancellationToken token)
    {
        var (stood, said) = await Build(["zookeeper", "debian"], token);
        if (!stood)
        {
            return new(null, [$"build: {missing}", $"build of Debian's: {said}"]) { LacksSource = true };
        }

        say($"no distribution of ZooKeeper {version} ({missing}): running {NodeImage.Debian.Software} in its place");
        return new(NodeImage.Debian.Reference, []);
    }

    private Task<bool> IsHereAsync(NodeImage? image, CancellationToken token) => image is null ? Task.FromResult(false) : Has(image.Reference, token);

    internal static async Task<bool> IsHereAsync(DockerEngine engine, string reference, CancellationToken token)
    {
        try
        {
            await engine.Client.Images.InspectImageAsync(reference, token);
            return true;
        }
        catch (DockerApiException missing) when (missing.StatusCode == HttpStatusCode.NotFound)
        {
            return false;
        }
    }

    private async Task<PullFailure?> PullAsync(NodeImage image, CancellationToken token) =>
        await Pull.PullAsync(image.Reference, token) ?? (await IsHereAsync(image, token)
            ? null
            : new PullFailure(PullFailureKind.Missing, "the engine said that it had pulled it, and does not have it"));
}
