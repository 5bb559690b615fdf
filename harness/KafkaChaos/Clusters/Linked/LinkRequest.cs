using System.Text.Json.Serialization;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>What the program beside the nodes asks of the one on the user's machine. Each request has a channel of its own.</summary>
[JsonDerivedType(typeof(Listen), "listen")]
[JsonDerivedType(typeof(StopListening), "unlisten")]
[JsonDerivedType(typeof(Connect), "connect")]
[JsonDerivedType(typeof(OnHost), "host")]
[JsonDerivedType(typeof(Compose), "compose")]
[JsonDerivedType(typeof(ReadProject), "project")]
[JsonDerivedType(typeof(ReadVariable), "variable")]
[JsonDerivedType(typeof(ReadLine), "line")]
[JsonDerivedType(typeof(Print), "print")]
[JsonDerivedType(typeof(RunCommand), "command")]
[JsonDerivedType(typeof(FindDistribution), "distribution")]
[JsonDerivedType(typeof(BuildImage), "image")]
[JsonDerivedType(typeof(OpenPage), "open")]
[JsonDerivedType(typeof(Finish), "finish")]
internal abstract record LinkRequest
{
    /// <summary>Takes a port, and answers with its number. Each client then gets a channel that begins with the id.</summary>
    public sealed record Listen(int Id, int Port, string Purpose) : LinkRequest;

    public sealed record StopListening(int Port) : LinkRequest;

    /// <summary>Has no answer. The rest of the channel is a connection to that port of the user's <c>localhost</c>.</summary>
    public sealed record Connect(int Port) : LinkRequest;

    /// <summary>Is answered by <see cref="HostProcesses"/>.</summary>
    public sealed record OnHost(HostRequest Request) : LinkRequest;

    /// <summary>Runs the user's Compose, and answers with its output and its error.</summary>
    public sealed record Compose(IReadOnlyList<string> Arguments, string Input) : LinkRequest;

    /// <summary>Answers with the Compose model of the user's files.</summary>
    public sealed record ReadProject(IReadOnlyList<string> Files) : LinkRequest;

    /// <summary>Answers with a list that has the value of the user's environment variable, or null.</summary>
    public sealed record ReadVariable(string Name) : LinkRequest;

    /// <summary>Answers with a list that has the next line of that program's input, or null at its end.</summary>
    public sealed record ReadLine : LinkRequest;

    public sealed record Print(string Text) : LinkRequest;

    /// <summary>Runs the command that the user typed, and answers with its exit code.</summary>
    public sealed record RunCommand(string Bootstrap, string Url, string ZooKeeper) : LinkRequest;

    /// <summary>Answers with the folder from which the user's machine would build an image, or with no text.</summary>
    public sealed record FindDistribution(NodeKind Kind, string Version) : LinkRequest;

    /// <summary>Builds an image from the user's distributions and downloads. The answer is an <see cref="ImageBuild"/>.</summary>
    public sealed record BuildImage(NodeKind Kind, string Version, bool StandIn) : LinkRequest;

    /// <summary>Opens the live page in the user's browser, and answers whether it could.</summary>
    public sealed record OpenPage(string Url) : LinkRequest;

    /// <summary>Has the results fetched, which go with the container.</summary>
    /// <param name="ExitCode">Of the command.</param>
    /// <param name="Summary">What it has for the summary of a job of GitHub Actions.</param>
    public sealed record Finish(int ExitCode, string Summary) : LinkRequest;
}

/// <summary>What came of <see cref="LinkRequest.BuildImage"/>.</summary>
/// <param name="Reference">Null if there is no image.</param>
/// <param name="Refusals">Why not, for each way that was tried.</param>
internal sealed record ImageBuild(string? Reference, IReadOnlyList<string> Refusals)
{
    /// <summary>Whether there was neither a distribution nor an archive to build from.</summary>
    public bool LacksSource { get; init; }
}

/// <summary>The answer to a <see cref="LinkRequest"/>.</summary>
/// <param name="Value">Unless it failed.</param>
/// <param name="Failure">The five parts of an <see cref="EnvironmentException"/>; null if it succeeded.</param>
internal sealed record LinkReply<T>(
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] T? Value, string[]? Failure);
