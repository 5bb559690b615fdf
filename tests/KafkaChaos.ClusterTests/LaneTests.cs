using System.Reflection;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

public sealed class LaneTests
{
    // NUnit starts the clock before the set-up, where a test waits for as long as the ones before it take.
    [Test]
    public void ATestWithATimeLimitNeverWaitsForALane()
    {
        var waiting = from type in typeof(Lanes).Assembly.GetTypes()
                      where !type.IsDefined(typeof(NonParallelizableAttribute))
                      from method in type.GetMethods()
                      where method.IsDefined(typeof(CancelAfterAttribute))
                      select $"{type.Name}.{method.Name}";
        Assert.That(waiting, Is.Empty, "mark its class as NonParallelizable");
    }
}
