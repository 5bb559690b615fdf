using System.Net;
using System.Text;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

public sealed class LiveRoutesTests
{
    private static readonly HttpClient Client = new(new SocketsHttpHandler { UseProxy = false });

    [TestCase("text/html,application/xhtml+xml,*/*;q=0.8", "text/html")]
    [TestCase("text/html, image/gif, image/jpeg, */*; q=0.2", "application/json")]
    [TestCase("*/*", "application/json")]
    public async Task Get_Root_IsThePageOnlyForABrowser(string accept, string type)
    {
        await using var cluster = new FakeLiveCluster("three-zones");
        using var server = ControlServer.Start(cluster);
        using var request = new HttpRequestMessage(HttpMethod.Get, server.Url) { Headers = { { "Accept", accept } } };

        using var response = await Client.SendAsync(request);

        Assert.That(response.Content.Headers.ContentType!.MediaType, Is.EqualTo(type));
        Assert.That(response.Headers.GetValues("Content-Security-Policy"), Is.EqualTo(["frame-ancestors 'none'"]));
        Assert.That(response.Headers.GetValues("Referrer-Policy"), Is.EqualTo(["no-referrer"]));
        Assert.That(await response.Content.ReadAsStringAsync(), Does.Not.Contain(server.Token));
    }

    [TestCase("view/0", HttpStatusCode.OK)]
    [TestCase("view/99", HttpStatusCode.NotFound)]
    [TestCase("view/-1", HttpStatusCode.NotFound)]
    [TestCase("count", HttpStatusCode.MethodNotAllowed)]
    public async Task Get_PathOfThePage_ChangesNothing(string path, HttpStatusCode status)
    {
        await using var cluster = new FakeLiveCluster("three-zones");
        using var server = ControlServer.Start(cluster);

        using var response = await Client.GetAsync(new Uri($"{server.Url}/{path}"));

        Assert.That(response.StatusCode, Is.EqualTo(status));
        Assert.That(cluster.Calls, Is.Empty);
    }

    [Test]
    public async Task Post_Count_AnswersWithTheNumbers()
    {
        await using var cluster = new FakeLiveCluster("three-zones") { Lost = 7 };
        using var server = ControlServer.Start(cluster);
        using var body = new StringContent("{}", Encoding.UTF8, "application/json");

        using var response = await Client.PostAsync(new Uri($"{server.Url}/count"), body);

        var answer = await response.Content.ReadAsStringAsync();
        Assert.That(answer.Trim(), Is.EqualTo("""{"nodes":[],"acknowledged":1200,"lost":7,"unread":0}"""));
    }
}
