using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaChaos.Observing;

/// <summary>Follows a ZooKeeper server's log, to tell which digest mismatches only come from a fuzzy snapshot.</summary>
/// <remarks>
/// A server writes a snapshot while it goes on committing, so the snapshot may hold later transactions than it says.
/// Then it doesn't match its own digest. A follower that gets it from its leader also finds a wrong digest for each of
/// these transactions. Data that is really wrong still fails the digest of the next transaction after them.
/// </remarks>
internal sealed class FuzzySnapshots
{
    private bool _isSyncing;
    private string? _mismatchOfSnapshot;

    private static Regex DigestOfSnapshot => field ??= new("The digest in the snapshot .* zxid as 0x([0-9a-f]{1,16}),");

    public void Add(string line)
    {
        if (line.Contains("Peer state changed: ", StringComparison.Ordinal))
        {
            _isSyncing = line.Contains(" - synchronization - snap", StringComparison.Ordinal);
        }
        else if (DigestOfSnapshot.Match(line) is { Success: true } digest)
        {
            var zxid = long.Parse(digest.Groups[1].ValueSpan, NumberStyles.HexNumber, CultureInfo.InvariantCulture);
            _mismatchOfSnapshot = $"Value is Zxid. Value:{zxid} ";
        }
    }

    /// <param name="mismatch">The line that was added last.</param>
    public bool Explain(string mismatch) =>
        _isSyncing || (_mismatchOfSnapshot is not null && mismatch.Contains(_mismatchOfSnapshot, StringComparison.Ordinal));
}
