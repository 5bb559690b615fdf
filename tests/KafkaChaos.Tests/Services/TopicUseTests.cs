using KafkaChaos.Extensions.Services;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Services;

internal sealed class TopicUseTests
{
    private static readonly TopicUse Relay =
        new(["orders"], new Dictionary<string, bool> { ["invoices"] = true, ["metrics"] = false });

    [TestCase("order", "invoices", "use --input orders")]
    [TestCase(ServiceFeed.UnnamedTopic, "invoices", "use --input orders")]
    [TestCase("orders", "invoice", "use --output invoices")]
    [TestCase("orders", null, "use --output invoices, or --output log:app if only its log counts")]
    public void Mismatch_OfAWrongOrMissingTopic_NamesTheRealOne(string input, string? output, string remedy)
    {
        var service = new TeamService("app", new(input, null)) { OutputTopics = output is null ? [] : [output] };

        var mismatch = Relay.MismatchWith(service);

        Assert.That(mismatch?.Remedy, Is.EqualTo(remedy));
        Assert.That(mismatch?.Seen, Is.EqualTo("In the warm-up, it read orders, and wrote to invoices and metrics."));
    }

    [Test]
    public void Mismatch_OfTheRightTopics_IsNone() =>
        Assert.That(Relay.MismatchWith(new("app", new("orders", null)) { OutputTopics = ["invoices"] }), Is.Null);

    [Test]
    public void Mismatch_OfATopicOnTheWayToADatabase_IsNone() =>
        Assert.That(Relay.MismatchWith(new("app", new(null, "http://app/")) { OutputCommand = "ids" }), Is.Null);

    [TestCase("0001" + "00000002" + "000161" + "00026263" + "ffffffff", "a bc")]
    [TestCase("", "")]
    public void Subscription_OfAMember_HasItsTopics(string hex, string topics) =>
        Assert.That(string.Join(' ', TopicSurvey.TopicsIn(Convert.FromHexString(hex))), Is.EqualTo(topics));
}
