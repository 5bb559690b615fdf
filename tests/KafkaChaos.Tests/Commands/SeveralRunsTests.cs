using KafkaChaos.Checking;
using KafkaChaos.Histories;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

internal sealed class SeveralRunsTests
{
    [Test]
    public void Read_TwoRunFolders_IsRefusedAsBadInput()
    {
        var stored = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Outages");
        string[] folders = [Path.Combine(stored, "offsets-wiped"), Path.Combine(stored, "stock-timeouts")];

        Assert.That(
            () => RecordedRun.ReadAsync(folders, scenario: null, CancellationToken.None),
            Throws.TypeOf<HistoryFormatException>().With.Message.Contains(folders[1]));
    }
}
