namespace KafkaChaos.Scenarios;

/// <summary>Reads names with what belongs to each, such as zones to a domain or nodes to a machine.</summary>
internal static class Groups
{
    /// <param name="members">What belongs to each, such as <c>the zones in each domain</c>.</param>
    /// <param name="member">One or more of them, in words.</param>
    /// <param name="name">Reads one of them; null if they are zones.</param>
    internal static Reader<IReadOnlyList<Named<IReadOnlyList<Placed<string>>>>> Reader(string members, string member, Reader<string>? name = null) =>
        new NamedReader<IReadOnlyList<Placed<string>>>(members, Words.PlaceName, new NamesReader(member, name));

    /// <summary>The group of each member that is in one; what is unknown or in two is reported.</summary>
    /// <param name="groups">As read.</param>
    /// <param name="known">Every member that there is.</param>
    /// <param name="member">What it is called.</param>
    /// <param name="rule">What is wrong with a second group, such as <c>a zone is in one domain, and this one is in</c>.</param>
    /// <param name="key">The path of the groups.</param>
    /// <param name="problems">Gets what is wrong.</param>
    internal static Dictionary<string, string> Of(IReadOnlyList<Named<IReadOnlyList<Placed<string>>>> groups, IReadOnlyList<string> known, string member, string rule, string key, Problems problems)
    {
        var found = new Dictionary<string, string>();
        var all = known.ToHashSet();
        foreach (var (group, one) in groups.SelectMany(group => (group.Value?.Value ?? []).Select(one => (group.Name.Value, one))))
        {
            if (!all.Contains(one.Value))
            {
                problems.Error(one.At, $"{key}.{group}", $"unknown {member}", one.Value, known);
            }
            else if (!found.TryAdd(one.Value, group))
            {
                problems.Error(one.At, $"{key}.{group}", $"{rule} {found[one.Value]}", one.Value);
            }
        }

        return found;
    }
}
