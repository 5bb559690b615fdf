using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Importing;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Alerts;

public sealed class RuleFilesTests
{
    private const string Groups = """
        groups:
          - name: kafka
            interval: 15s
            limit: 10
            partial_response_strategy: warn
            labels: { team: data, severity: page }
            rules:
              - alert: BrokerDown
                expr: up{job="kafka"} == 0
                for: 1m30s
                labels: { severity: warning }
                annotations: { summary: 'The broker {{ $labels.instance }} is down — 😀' }
              - record: kafka:up
                expr: sum(up)
        """;

    [Test]
    public void APlainRuleFile()
    {
        var group = Read(Groups).Single();
        Assert.That(group.Interval, Is.EqualTo(TimeSpan.FromSeconds(15)));
        Assert.That(group.Rules.Select(rule => (rule.Name, rule.IsAlert, rule.Expression, rule.For)), Is.EqualTo(((string, bool, string, TimeSpan)[])
            [("BrokerDown", true, "up{job=\"kafka\"} == 0", TimeSpan.FromSeconds(90)), ("kafka:up", false, "sum(up)", TimeSpan.Zero)]));
    }

    [TestCase("apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\nspec:\n")]
    [TestCase("apiVersion: monitoring.googleapis.com/v1\nkind: Rules\nspec:\n")]
    public void AResourceHasTheSame(string head) => Assert.That(Read(head + Indented(Groups, 2)).Single().Rules, Has.Count.EqualTo(2));

    [Test]
    public void AConfigMapHoldsThemAsText() =>
        Assert.That(Read("kind: ConfigMap\ndata:\n  notes: none\n  rules.yml: |\n" + Indented(Groups, 4)).Single().Rules, Has.Count.EqualTo(2));

    [Test]
    public void SeveralDocumentsAndLists() =>
        Assert.That(Read("kind: List\nitems:\n- kind: PrometheusRule\n  spec:\n" + Indented(Groups, 4) + "\n---\n" + Groups), Has.Count.EqualTo(2));

    [TestCase("{{- if .Values.alerts }}\ngroups: []\n{{- end }}", "a template, and no YAML yet; render it first")]
    [TestCase("groups: []", "no alert rules here")]
    [TestCase("groups: [{ name: a, rules: [{ alert: B }] }]", "a rule needs alert: or record:, and expr:")]
    [TestCase("groups: [{ name: a, rules: [{ alert: B, expr: up, for: soon }] }]", "such as 30s or 1m30s; given soon")]
    public void WhatIsNoRuleFileIsRefusedWithWhatToDo(string text, string message) =>
        Assert.That(() => Read(text), Throws.TypeOf<ScenarioException>().With.Message.Contains(message));

    [Test]
    public void IsWrittenAsPrometheusTakesIt()
    {
        var text = RuleText.Of([.. Read(Groups), .. Read(Groups)]);
        Assert.That(text, Does.StartWith("""
            groups:
            - name: kafka
              interval: 15s
              limit: 10
              rules:
              - alert: BrokerDown
                expr: up{job="kafka"} == 0
                for: 1m30s
                labels:
                  team: data
                  severity: warning
                annotations:
                  summary: "The broker {{ $labels.instance }} is down — \U0001F600"
              - record: kafka:up
                expr: sum(up)
                labels:
                  team: data
                  severity: page

            """));
        Assert.That(Read(text).Select(group => group.Name), Is.EqualTo((string[])["kafka", "kafka (2)"]));
    }

    [TestCase("yes")]
    [TestCase("1")]
    [TestCase("null")]
    [TestCase("~")]
    [TestCase("a: b # c")]
    [TestCase("\"two\"\\nlines\\t'")]
    [Slow]
    public void ALabelStaysTheTextThatItWas(string value)
    {
        var written = RuleText.Of(Read($"groups: [{{ name: a, rules: [{{ alert: B, expr: up, labels: {{ c: \"{value.Replace("\"", "\\\"", StringComparison.Ordinal)}\" }} }}] }}]"));
        var label = Read(written).Single().Source.At("rules").Items().Single().At("labels", "c") as YamlScalar;
        Assert.That(label!.Value, Is.EqualTo(value.Replace("\\n", "\n", StringComparison.Ordinal).Replace("\\t", "\t", StringComparison.Ordinal)));
        Assert.That(label.Plain, Is.False);
    }

    [TestCase("0", 0)]
    [TestCase("1h30m", 5400)]
    [TestCase("500ms", 0.5)]
    [TestCase("2d", 172800)]
    public void TimesOfPrometheus(string text, double seconds) => Assert.That(PrometheusTime.Read(text), Is.EqualTo(TimeSpan.FromSeconds(seconds)));

    [TestCase("")]
    [TestCase("5")]
    [TestCase("1.5m")]
    [TestCase("5 m")]
    [TestCase("999999999y")]
    public void OtherTimes(string text) => Assert.That(PrometheusTime.Read(text), Is.Null);

    private static IReadOnlyList<RuleGroup> Read(string text)
    {
        var file = Path.GetTempFileName();
        try
        {
            File.WriteAllText(file, text);
            return RuleFiles.Read([file]);
        }
        finally
        {
            File.Delete(file);
        }
    }

    private static string Indented(string text, int by) => string.Join('\n', text.Split('\n').Select(line => new string(' ', by) + line));
}
