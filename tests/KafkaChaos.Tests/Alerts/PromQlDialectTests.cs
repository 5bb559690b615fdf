using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Alerts;

internal sealed class PromQlDialectTests
{
    [TestCase("x < 5m", "x < 300")]
    [TestCase("time() - x > 1h30m or y > 250ms", "time() - x > 5400 or y > 0.25")]
    [TestCase("rate(x[60])", "rate(x[60000ms])")]
    [TestCase("max_over_time(x[5m:1.5] offset -30)", "max_over_time(x[5m:1500ms] offset -30000ms)")]
    [TestCase("predict_linear(x[1h], 4h)", "predict_linear(x[1h], 14400)")]
    [TestCase("double_exponential_smoothing(x[1h], 0.5, 0.5)", "holt_winters(x[1h], 0.5, 0.5)")]
    [Slow]
    public void Rule_InNewerSyntax_IsWrittenForPrometheus2(string expression, string expected)
    {
        var text = $"groups: [{{ name: g, rules: [{{ alert: A, expr: '{expression}' }}] }}]";

        var written = RuleText.Of(RuleFiles.Of(new SourceFile("rules.yaml", text), new Problems()));

        Assert.That(written, Does.Contain(expected));
    }

    [TestCase("rate(x[1h30m] offset 5m) > 0")]
    [TestCase("job:errors:5m + rate5m > 1e3")]
    [TestCase("x{window=\"5m\", id=~'[60]'} # for 5m")]
    [TestCase("kafka_log_end_offset - 100 > 0x1d")]
    public void Expression_ThatPrometheus2Accepts_Stays(string expression) =>
        Assert.That(PromQlDialect.ToVersion2(expression), Is.EqualTo(expression));
}
