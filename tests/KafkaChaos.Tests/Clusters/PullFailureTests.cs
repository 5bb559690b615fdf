using System.Net;
using Docker.DotNet.Models;
using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

/// <summary>The messages are those of Docker's two image stores, with shorter names.</summary>
internal sealed class PullFailureTests
{
    private const string Resolve = "failed to resolve reference \"r.test/a:1\": ";
    private const string Status = $"unknown: {Resolve}unexpected status from HEAD request to https://r.test/v2/a/manifests/1: ";
    private const string Head = $"{Resolve}failed to do request: Head \"https://r.test/v2/a/manifests/1\": ";

    [TestCase("manifest for r.test/a:1 not found: manifest unknown: manifest unknown", PullFailureKind.Missing)]
    [TestCase("manifest for denied:503 not found: manifest unknown", PullFailureKind.Missing)]
    [TestCase($"{Resolve}r.test/toomanyrequests:429: not found", PullFailureKind.Missing)]
    [TestCase("pull access denied for a, repository does not exist or may require 'docker login'", PullFailureKind.Refused)]
    [TestCase("Head \"https://r.test/v2/a/manifests/1\": no basic auth credentials", PullFailureKind.Refused)]
    [TestCase("Get \"https://r.test/v2/\": unauthorized: incorrect username or password", PullFailureKind.Refused)]
    [TestCase($"{Status}403 Forbidden", PullFailureKind.Refused)]
    [TestCase($"{Status}503 Service Unavailable", PullFailureKind.Temporary)]
    [TestCase($"{Status}429 Too Many Requests", PullFailureKind.Temporary)]
    [TestCase("error from registry: You have reached your unauthenticated pull rate limit.", PullFailureKind.Temporary)]
    [TestCase("Get https://r.test/v2/: received unexpected HTTP status: 502 Bad Gateway", PullFailureKind.Temporary)]
    [TestCase("Get \"https://r.test/v2/\": dial tcp: lookup r.test on 10.0.0.2:53: no such host", PullFailureKind.Unreachable)]
    [TestCase("Get \"https://r.test/v2/\": net/http: request canceled while waiting for connection", PullFailureKind.Unreachable)]
    [TestCase($"{Head}dial tcp 192.0.2.1:503: i/o timeout", PullFailureKind.Unreachable)]
    [TestCase($"{Head}Forbidden", PullFailureKind.Unreachable, Description = "of a proxy")]
    [TestCase($"{Head}Service Unavailable", PullFailureKind.Unreachable, Description = "of a proxy")]
    public void Kind_BeforeTheManifest_FollowsFromTheCauseAndNotFromNames(string message, PullFailureKind kind) =>
        Assert.That(PullFailure.Of(message, wasAnswered: false).Kind, Is.EqualTo(kind));

    [TestCase("short read: expected 4195840 bytes but got 2097920: unexpected EOF", true)]
    [TestCase("read tcp 192.0.2.2:40000->192.0.2.1:443: read: connection reset by peer", true)]
    [TestCase("no matching manifest for linux/arm64 in the manifest list entries", false)]
    [TestCase("write /var/lib/docker/tmp/GetImageBlob1: no space left on device", false)]
    public void Kind_AfterTheManifest_IsTemporaryOnlyForABrokenDownload(string message, bool isTemporary) =>
        Assert.That(PullFailure.Of(message, wasAnswered: true).Kind == PullFailureKind.Temporary, Is.EqualTo(isTemporary));

    [TestCase(HttpStatusCode.Unauthorized, "check the image's name, and log in with docker login r.test as")]
    [TestCase(HttpStatusCode.TooManyRequests, "raise the registry's limit on pulls with docker login r.test, or wait")]
    [TestCase(HttpStatusCode.ServiceUnavailable, "try again later")]
    [TestCase(HttpStatusCode.NotFound, "check the image's name and tag")]
    public void Remedy_ForARegistrysOwnWords_FollowsFromDockersStatus(HttpStatusCode status, string remedy) =>
        Assert.That(PullFailure.Of("error from registry: no", wasAnswered: false, status).Remedy("r.test/a:1"), Does.StartWith(remedy));

    [Test]
    public void Progress_ThatIsRepeated_IsNoAdvance()
    {
        var progress = new PullProgress("a:1", TimeSpan.Zero);
        (string Layer, long Bytes)[] reports = [("a", 5), ("b", 7), ("a", 5), ("b", 7), ("a", 6), ("a", 1)];

        var advances = reports.Select(report => progress.Advances(
            new JSONMessage { ID = report.Layer, Status = "Downloading", Progress = new() { Current = report.Bytes } }));

        Assert.That(advances.ToList(), Is.EqualTo([true, true, false, false, true, true]));
    }
}
