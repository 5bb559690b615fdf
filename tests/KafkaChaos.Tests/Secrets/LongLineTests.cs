using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Secrets;

/// <summary>Lines that take a second if they are read once, and many minutes if they are read again at each word.</summary>
[SecondTier]
internal sealed class LongLineTests
{
    private const int Length = 1_000_000;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    [TestCase("key word -p -u pass x=y ")]
    [TestCase("sudo mysql curl -p -b -a -w -P <<< - ")]
    [TestCase("mysql; curl; sqlplus; sudo\n")]
    [TestCase("sqlplus echo \\\"a\\\" ")]
    [TestCase("-Dlog.url=http://a:b -Xmx1g -cp lib/a.jar -user -property ")]
    [TestCase("{\"url\":\"http://app\",\"n\":1,\"db\":\"jdbc:oracle:thin:a/b\"},")]
    [TestCase("QUJD-UdG9rZW4_a2V5")]
    [TestCase("password=\"\" ")]
    [TestCase("a:")]
    [TestCase("a=")]
    [TestCase("pass=")]
    [TestCase("<pass>")]
    [TestCase("user_")]
    [TestCase("\"token\", ")]
    [TestCase("-p ")]
    [TestCase("u")]
    [TestCase(" ")]
    public async Task Secret_AfterALongLine_IsFoundInTime(string piece)
    {
        var line = $"curl -{string.Concat(Enumerable.Repeat(piece, Length / piece.Length))} ; mysql -psesame";

        var found = await Task.Run(() => SecretPatterns.In(line).Select(secret => secret.Value).ToList()).WaitAsync(Timeout);

        Assert.That(found, Does.Contain("sesame"));
    }

    [Test]
    public async Task Secrets_ThousandsInOneLine_AreHiddenInTime()
    {
        var numbers = Enumerable.Range(100_000, 40_000).ToList();
        var line = string.Concat(numbers.Select(number => $$"""{"token":"t-{{number}}"},"""));

        var hidden = await Task.Run(() => KnownSecrets.HideOwn(line)).WaitAsync(Timeout);

        Assert.That(hidden, Is.EqualTo(string.Concat(numbers.Select(_ => """{"token":"***"},"""))));
    }
}
