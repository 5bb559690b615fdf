namespace KafkaChaos.Tool;

/// <summary><c>list</c> prints what is built in.</summary>
/// <param name="Scenarios">The built-in scenarios.</param>
/// <param name="KnownBugs">The scenarios that show a <see href="known-bugs.md">known bug</see>.</param>
/// <param name="Topologies">The names of the built-in topologies.</param>
/// <output>list</output>
internal sealed record ListJson(
    IEnumerable<ListJson.Entry> Scenarios, IEnumerable<ListJson.Entry> KnownBugs, IEnumerable<string> Topologies)
{
    /// <param name="Name">The name that <c>run</c> takes.</param>
    /// <param name="Question">What the scenario answers.</param>
    /// <param name="Tags">Its words for <c>--only</c> and <c>--skip</c>.</param>
    internal sealed record Entry(string Name, string Question, IEnumerable<string> Tags);
}
