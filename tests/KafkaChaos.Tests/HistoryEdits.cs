using KafkaChaos.Histories;

namespace KafkaChaos.Tests;

internal static class HistoryEdits
{
    /// <summary>The same without some events, and with a last line that counts only the others.</summary>
    public static History Without(this History history, Func<HistoryEvent, bool> isLeftOut) =>
        new History([]).EndedBy(history.Events.Where(recorded => recorded is not Contents && !isLeftOut(recorded)));
}
