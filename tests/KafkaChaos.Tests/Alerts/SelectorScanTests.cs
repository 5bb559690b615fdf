using KafkaChaos.Extensions.Monitoring;
using NUnit.Framework;

namespace KafkaChaos.Tests.Alerts;

public sealed class SelectorScanTests
{
    [TestCase("up == 0", "up")]
    [TestCase("sum by (job, instance) (rate(kafka_requests_total{request=\"Produce\"}[5m])) > 5e-9", "kafka_requests_total{request=\"Produce\"}")]
    [TestCase("sum(a) without(x) / on (y) group_left (z) b * 100 offset 5m", "a b")]
    [TestCase("sum BY(x)(a) AND b UNLESS c", "a b c")]
    [TestCase("a:rate:5m > bool 1 or vector(0)", "a:rate:5m")]
    [TestCase("max_over_time(a[1h:30s] @ start()) > Inf # and b", "a")]
    [TestCase("label_replace(a, \"to\", \"$1\", \"from\", \"b (c) (.*)\") == 0x1F", "a")]
    [TestCase("{job=~\"kafka|zoo.*\"} > 3", "{job=~\"kafka|zoo.*\"}")]
    [TestCase("sum(a{x=\"1\"}\n  - b\n{ y != 'two}' })", "a{x=\"1\"} b\n{ y != 'two}' }")]
    [TestCase("time() - 5", "")]
    public void FindsWhatIsAskedForAndNothingElse(string expression, string selectors) =>
        Assert.That(string.Join(' ', SelectorScan.Of(expression).Select(selector => selector.Text)), Is.EqualTo(selectors));

    [Test]
    public void LabelsComeWithTheirConditions()
    {
        var selector = SelectorScan.Of("""absent(up{job="prod/kafka", zone=~'a|b', path!="C:\\x\"y",})""").Single();
        Assert.That(selector.Name, Is.EqualTo("up"));
        Assert.That(selector.IsAbsence);
        Assert.That(selector.Labels, Is.EqualTo((LabelMatch[])[new("job", "=", "prod/kafka"), new("zone", "=~", "a|b"), new("path", "!=", "C:\\x\"y")]));
    }

    [TestCase("{__name__=\"up\", job=\"x\"}")]
    [TestCase("{\"up\", job=\"x\"}")]
    public void ANameMayStandInTheBraces(string expression)
    {
        var selector = SelectorScan.Of(expression).Single();
        Assert.That(selector.Name, Is.EqualTo("up"));
        Assert.That(selector.Labels, Is.EqualTo((LabelMatch[])[new("job", "=", "x")]));
    }

    [Test]
    public void BrokenExpressionsDoNoHarm()
    {
        // Every beginning and every end of an expression that has everything.
        const string Whole = "sum by (a) (rate(b{c=\"d\\\"\",e=~'f'}[5m] offset 1m)) > on (g) group_left () {h!~`i`} or absent(j)";
        for (var cut = 0; cut <= Whole.Length; cut++)
        {
            Assert.DoesNotThrow(() => SelectorScan.Of(Whole[..cut]), Whole[..cut]);
            Assert.DoesNotThrow(() => SelectorScan.Of(Whole[cut..]), Whole[cut..]);
        }
    }
}
