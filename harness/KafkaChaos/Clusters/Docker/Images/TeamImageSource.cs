using Docker.DotNet;
using Docker.DotNet.Models;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Gets an image that a topology names, and looks into it. No other image ever runs in its place.</summary>
/// <param name="engine">Has the image, or pulls it.</param>
/// <param name="mirror">Serves the images that name no registry.</param>
/// <param name="say">Told what takes time, a line each.</param>
internal sealed class TeamImageSource(DockerEngine engine, ImageMirror mirror, Action<string> say)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    /// <summary>The name under which the engine has the image; null if it doesn't.</summary>
    public async Task<string?> FindAsync(TeamImage image, CancellationToken token)
    {
        foreach (var name in new[] { image.Name, mirror.Serving(image.Name) })
        {
            if (await ImageSource.IsHereAsync(engine, name, token))
            {
                return name;
            }
        }

        return null;
    }

    /// <exception cref="EnvironmentException">It can't be pulled, or can't run that release.</exception>
    public async Task<NodeImage> GetAsync(Release release, TeamImage image, CancellationToken token)
    {
        var name = await FindAsync(image, token) ?? await PullAsync(release, mirror.Serving(image.Name), token);
        var id = (await engine.Client.Images.InspectImageAsync(name, token)).ID;
        var (output, errors) = await RunAsync(release, image, id, token);
        var contents = ImageContents.Parse(output);
        var described = Describe(release, image with { Name = name }, contents, errors);
        say($"image {name}: {release.Kind} {contents.FullVersion} in {FolderOf(contents.Jar!)}, with {contents.Java}");
        return described with { Id = id };
    }

    /// <summary>Says how a node runs from the image.</summary>
    /// <param name="errors">What the search printed to standard error, such as why Java didn't start.</param>
    /// <exception cref="EnvironmentException">Something is missing, or the image has another release.</exception>
    internal static NodeImage Describe(Release release, TeamImage image, ImageContents contents, string errors)
    {
        var key = KeyOf(release);
        if (contents.MissingTools.Count > 0)
        {
            var missing = string.Join(", ", contents.MissingTools);
            throw Unusable(release, image, $"no {missing}", "a shell and its basic tools", $"add {missing} to the image");
        }

        if (contents.Java is not { } java)
        {
            var seen = errors.Length > 0 ? errors : $"no {image.Java ?? "java in PATH or JAVA_HOME"}";
            var remedy = $"give its path as {key}: {{ name: {image.Name}, java: /opt/jdk/bin/java }}";
            throw Unusable(release, image, seen, "a Java that starts; native images have none", remedy);
        }

        if (contents.Jar is not { } jar)
        {
            var searched = string.Join(", ", ImageContents.Folders(release.Kind, image)).Replace("\"", "", StringComparison.Ordinal);
            var expected = release.Kind == NodeKind.Kafka ? "kafka_SCALA-VERSION.jar" : "zookeeper-VERSION.jar";
            var remedy = $"give its folders as {key}: {{ name: {image.Name}, jars: [/app/libs] }}";
            throw Unusable(release, image, $"no such jar in {searched}", expected, remedy);
        }

        // Plans and limits follow from the version, so a run with another one would answer another question.
        if (!FoundVersion.Matches(release.Kind, contents.Version, release.QualifiedVersion))
        {
            var remedy = $"set the version to {contents.Version}, or name the image of {release.QualifiedVersion}. "
                + $"For an upgrade, write {TeamImage.VersionMark} in the image's tag";
            throw Unusable(release, image, jar, release.ToString(), remedy);
        }

        var classPath = string.Join(':', JarFolders(release, image, jar).Select(folder => $"{folder}/*"));
        var environment = image.Environment.ToDictionary(variable => variable.Key, variable => variable.Value.Reveal());
        environment["PATH"] = $"{FolderOf(java)}:{contents.SearchPath}";
        return NodeImage.Official(release.Kind, release.QualifiedVersion) with
        {
            Reference = image.Name,
            ClassPath = ["-cp", classPath],
            Environment = environment,
        };
    }

    private static IReadOnlyList<string> JarFolders(Release release, TeamImage image, string jar)
    {
        if (image.Jars.Count > 0)
        {
            return image.Jars;
        }

        var folder = FolderOf(jar);
        var isBesideLib = release.Kind == NodeKind.ZooKeeper && Path.GetFileName(folder) is not ("lib" or "libs" or "kafka");
        return isBesideLib ? [folder, $"{folder}/lib"] : [folder];
    }

    private static string FolderOf(string path) => path[..Math.Max(0, path.LastIndexOf('/'))];

    private static string KeyOf(Release release) => release.Kind == NodeKind.Kafka ? "kafka.image" : "zookeeper.image";

    private static EnvironmentException Unusable(
        Release release, TeamImage image, string seen, string expected, string remedy) =>
        new($"The image {image.Name} can't run {release}.", $"{KeyOf(release)} of the topology", seen, expected, remedy);

    private async Task<string> PullAsync(Release release, string name, CancellationToken token)
    {
        if (await new ImagePull(engine, say).PullAsync(name, token) is not { } failure)
        {
            return name;
        }

        throw new EnvironmentException(
            $"The image {name} can't be pulled.",
            $"{KeyOf(release)} of the topology",
            failure.Seen,
            "an image that Docker has or can pull",
            failure.Remedy(name));
    }

    // The container is a run of its own, so the next run removes it if this program dies meanwhile.
    private async Task<(string Output, string Errors)> RunAsync(
        Release release, TeamImage image, string id, CancellationToken token)
    {
        var run = RunIdentity.New();
        using var held = RunLock.Take(run);
        var containers = engine.Client.Containers;
        var parameters = new CreateContainerParameters
        {
            Image = id,
            Name = $"{run.Name}-image",
            Labels = run.Labels(held),
            User = "0:0",
            Env = [.. image.Environment.Select(variable => $"{variable.Key}={variable.Value.Reveal()}")],
            Entrypoint = ["sh", "-c", ImageContents.Script(release.Kind, image)],
            HostConfig = new HostConfig { NetworkMode = "none", LogConfig = new LogConfig { Type = "json-file" } },
        };
        var made = await containers.CreateContainerAsync(parameters, CancellationToken.None);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(token);
        limit.CancelAfter(Timeout);
        try
        {
            await containers.StartContainerAsync(made.ID, new ContainerStartParameters(), CancellationToken.None);
            var code = (await containers.WaitContainerAsync(made.ID, limit.Token)).StatusCode;
            var both = new ContainerLogsParameters { ShowStdout = true, ShowStderr = true };
            using var log = await containers.GetContainerLogsAsync(made.ID, both, limit.Token);
            var (output, errors) = await log.ReadOutputToEndAsync(limit.Token);
            return code == 0 ? (output, errors.Trim()) : throw NoShell(errors.Trim());
        }
        catch (DockerApiException refused)
        {
            throw NoShell(EngineFailure.Said(refused));
        }
        catch (OperationCanceledException) when (limit.IsCancellationRequested && !token.IsCancellationRequested)
        {
            throw NoShell("java -version didn't end within a minute");
        }
        finally
        {
            await engine.RemoveAsync(made.ID);
        }

        EnvironmentException NoShell(string seen) => Unusable(
            release, image, seen, "sh and Java, built for this machine's processor", $"try: docker run --rm --entrypoint sh {image.Name} -c 'java -version'");
    }
}
