using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Model;
using KafkaChaos.Workloads;
using NUnit.Framework;

namespace KafkaChaos.Tests.Workloads;

public sealed class SetupRequestTests
{
    private static readonly ClusterAccess NoBroker = new("");

    [Test]
    public async Task ARefusalIsAnAnswerAndNotAskedForAgain()
    {
        var asked = 0;
        await Assert.ThatAsync(
            () => SetupRequest.AskAsync(NoBroker, (_, _) => ++asked > 0 ? throw new CreateTopicsException([new CreateTopicReport { Topic = "orders", Error = new Error(ErrorCode.PolicyViolation) }]) : Task.CompletedTask),
            Throws.TypeOf<CreateTopicsException>());
        Assert.That(asked, Is.EqualTo(1));
    }

    [TestCase(ErrorCode.Local_Destroy, 1, true)]
    [TestCase(ErrorCode.Local_Destroy, 3, false)]
    [TestCase(ErrorCode.Local_TimedOut, 1, false)]
    [TestCase(ErrorCode.PolicyViolation, 1, false)]
    public async Task OnlyAnAnswerThatTheClientLostIsAskedForAgain(ErrorCode code, int losses, bool succeeds)
    {
        var asked = new List<bool>();
        async Task AskAsync(IAdminClient admin, bool isAgain)
        {
            asked.Add(isAgain);
            await Task.Yield();
            if (asked.Count <= losses)
            {
                throw new KafkaException(new Error(code));
            }
        }

        if (succeeds)
        {
            await SetupRequest.AskAsync(NoBroker, AskAsync);
            Assert.That(string.Join(", ", asked), Is.EqualTo("False, True"));
        }
        else
        {
            await Assert.ThatAsync(() => SetupRequest.AskAsync(NoBroker, AskAsync), Throws.TypeOf<KafkaException>());
        }
    }
}
