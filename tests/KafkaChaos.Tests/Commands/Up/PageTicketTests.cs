using System.Diagnostics;
using System.Net;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands.Up;

public sealed class PageTicketTests
{
    private const string Page = "http://127.0.0.1:1/the-token";

    private static readonly HttpClient Client = new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });

    [Test]
    public async Task Ticket_OfThisUser_LeadsToThePageOnce()
    {
        using var ticket = PageTicket.Issue(Page);

        using var answer = await Client.GetAsync(ticket.Url);

        Assert.That(ticket.Url, Does.Not.Contain("the-token"));
        Assert.That(answer.Headers.Location, Is.EqualTo(new Uri(Page)));
        Assert.That(await IsRedirectedAsync(ticket.Url), Is.False);
    }

    [Test]
    public async Task Ticket_UsedByAnotherUser_IsRefusedAndStaysValid()
    {
        const string Request = """
            exec 3<>"/dev/tcp/127.0.0.1/$0"
            printf 'GET %s HTTP/1.1\r\nHost: 127.0.0.1:%s\r\n\r\n' "$1" "$0" >&3
            cat <&3
            """;
        Assume.That(Environment.IsPrivilegedProcess, "Only root can act as another user.");
        using var ticket = PageTicket.Issue(Page);
        var url = new Uri(ticket.Url);

        var other = await Process.RunAndCaptureTextAsync(
            "setpriv", ["--reuid=65534", "bash", "-c", Request, $"{url.Port}", url.AbsolutePath]);

        Assert.That(other.StandardOutput, Does.StartWith("HTTP/1.1 403").And.Not.Contain("the-token"));
        Assert.That(await IsRedirectedAsync(ticket.Url));
    }

    private static async Task<bool> IsRedirectedAsync(string url)
    {
        try
        {
            using var answer = await Client.GetAsync(url);
            return answer.StatusCode == HttpStatusCode.Redirect;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
