namespace KafkaChaos.Clusters;

/// <summary>The names by which nodes find each other.</summary>
internal interface INodeNames
{
    /// <summary>The address at which other nodes reach a node now.</summary>
    string AddressOf(INode node);

    /// <summary>Gives a stopped node another address. Other nodes get no answer at the old one.</summary>
    /// <exception cref="EnvironmentException">The platform could not do it.</exception>
    Task MoveAsync(int step, INode node, CancellationToken cancellationToken);

    /// <summary>Has every name resolve to its node's address on all nodes, except the hidden ones.</summary>
    /// <param name="hidden">The names that resolve nowhere.</param>
    /// <param name="asked">The names to look up afterward.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>For each name that was asked, the address that each node got; empty if it got none.</returns>
    /// <exception cref="EnvironmentException">The platform could not do it.</exception>
    Task<Dictionary<string, Dictionary<string, string>>> PublishAsync(
        IReadOnlyCollection<string> hidden, IReadOnlyList<string> asked, CancellationToken cancellationToken);

    /// <summary>Looks a name up on every node, and changes nothing.</summary>
    /// <returns>The address that each node got; empty if it got none.</returns>
    /// <exception cref="EnvironmentException">The platform could not do it.</exception>
    Task<Dictionary<string, string>> LookUpAsync(string name, CancellationToken cancellationToken);
}
