using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.Tests.Importing;

/// <summary>A password stays out of every message, also where it makes its file invalid.</summary>
internal sealed class PasswordTests
{
    private const string Secret = "QUIETWORD";
    private const string Signs = "*&!%@`$|>'\"[]{}?:,#\\";

    private const string Service =
        "services:\n  kafka:\n    image: apache/kafka:4.0.0\n    environment:\n      KAFKA_PROCESS_ROLES: broker,controller\n";

    [TestCase("compose.yaml", Service + "      KAFKA_SSL_KEY_PASSWORD: VALUE\n")]
    [TestCase("compose.yaml", Service + "    command: start --login=aVALUE\n")]
    [TestCase("compose.yaml", Service + "  app: { image: app, environment: [DB_PASSWORD=VALUE] }\n")]
    [TestCase("values.yaml", "kraft: { enabled: true }\nsasl:\n  interbroker:\n    password: VALUE\n")]
    [TestCase("values.yaml", "kraft: { enabled: true }\nsasl: { password: VALUE }\n")]
    [TestCase("hosts.yml", "kafka_broker:\n  hosts: { k1: }\n  vars:\n    sasl_password: VALUE\n")]
    [TestCase("hosts", "[kafka]\nk1 sasl_password=VALUE\n")]
    [TestCase("hosts", "[kafka]\nk1\n[kafka:vars]\nkafka_password: VALUE==\n")]
    [TestCase("hosts", "[kafka]\nk1\n[kafka:vars]\nkafka_password VALUE\n")]
    [TestCase("hosts", "[kafka]\nk1 kafka_password:VALUE==\n")]
    [TestCase("server.properties", "broker.id=1\nzookeeper.connect=z:2181\nssl.key.password=VALUE\n")]
    [TestCase("main.tf", "resource \"aws_msk_cluster\" \"x\" {\n  number_of_broker_nodes = 3\n  password = \"VALUE\"\n}\n")]
    [Slow]
    public void Import_PasswordWithAnySign_RepeatsNoPartOfIt(string name, string text)
    {
        var passwords = Signs.SelectMany(sign =>
            new[] { $"{sign}{Secret}", $"{Secret}{sign}{Secret}", $"{sign}{Secret}{sign}{Secret}{sign}{Secret}" });

        var leaked = passwords.Select(password => Messages(name, text.Replace("VALUE", password, StringComparison.Ordinal)))
            .SelectMany(messages => messages.Split('\n'))
            .Where(line => line.Contains(Secret, StringComparison.OrdinalIgnoreCase));

        Assert.That(leaked.Distinct(), Is.Empty);
    }

    private static string Messages(string name, string text)
    {
        try
        {
            var result = Imported.Of((name, text)).Result;
            return string.Join('\n', [result.Text, .. result.Remarks.Select(remark => remark.Text), .. result.Problems.Select(problem => $"{problem}")]);
        }
        catch (ScenarioException refused)
        {
            return string.Join('\n', refused.Problems);
        }
    }
}
