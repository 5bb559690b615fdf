using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Deque.AxeCore.Commons;
using KafkaChaos.Clusters;
using PuppeteerSharp;

namespace KafkaChaos.Tests.Reports;

/// <summary>A page in the browser, with all that went wrong in it so far.</summary>
internal sealed partial class OpenPage : IAsyncDisposable
{
    private static readonly string Axe = new BundledAxeScriptProvider().GetScript();

    private readonly List<string> _problems = [];

    private OpenPage(IPage page, Func<string, bool> isOwn)
    {
        Page = page;
        page.Console += (_, said) => _problems.Add($"console: {said.Message.Text}");
        page.PageError += (_, thrown) => _problems.Add($"error: {thrown.Message}");
        page.Request += (_, asked) => _problems.AddRange(isOwn(asked.Request.Url) ? [] : [$"request: {asked.Request.Url}"]);
    }

    public IPage Page { get; }

    public static async Task<OpenPage> OpenAsync(IPage page, string file, string html, int width, bool isDark)
    {
        var open = new OpenPage(page, asked => asked == $"file://{file}");
        await File.WriteAllTextAsync(file, html);
        await page.SetViewportAsync(new ViewPortOptions { Width = width, Height = 900, IsMobile = width < 600, HasTouch = width < 600 });
        await SetColorsAsync(page, isDark);
        await page.GoToAsync($"file://{file}");
        return open;
    }

    public static async Task<OpenPage> VisitAsync(IPage page, string url, bool isDark)
    {
        var open = new OpenPage(page, asked => asked.StartsWith(url, StringComparison.Ordinal) || asked == "data:,");
        await page.SetViewportAsync(new ViewPortOptions { Width = 1280, Height = 720 });
        await SetColorsAsync(page, isDark);
        await page.GoToAsync(url);
        return open;
    }

    /// <summary>Waits until an element has a text.</summary>
    /// <exception cref="WaitException">It doesn't in time. The message has the page's text.</exception>
    public Task ShowsAsync(string selector, string text, int seconds = 30) =>
        Wait.UntilAsync($"{selector} to show \"{text}\"", TimeSpan.FromSeconds(seconds), async _ => new Look(
            (await TextAsync(selector)).Contains(text, StringComparison.Ordinal), await TextAsync("body")), CancellationToken.None);

    /// <summary>The text of an element, as it is laid out.</summary>
    public Task<string> TextAsync(string selector) =>
        Page.EvaluateFunctionAsync<string>("selector => document.querySelector(selector)?.innerText ?? ''", selector);

    /// <summary>Clicks a button as soon as it does something.</summary>
    public async Task PressAsync(string selector)
    {
        await Page.WaitForSelectorAsync($"{selector}[aria-disabled=false]");
        await Page.ClickAsync(selector);
    }

    /// <summary>What a script in the page returns.</summary>
    public Task<T> AskAsync<T>(string expression) => Page.EvaluateExpressionAsync<T>(expression);

    /// <summary>Console messages, errors, requests, what is wider than the window, and what hinders people who see or hear the page otherwise.</summary>
    public async Task<IReadOnlyList<string>> ProblemsAsync()
    {
        var wider = await AskAsync<int>("document.documentElement.scrollWidth - document.documentElement.clientWidth");
        await Page.EvaluateExpressionAsync(Axe);
        var hindrances = await AskAsync<string[]>("axe.run().then(found => found.violations.map(one => `${one.id}: ${one.nodes.slice(0, 3).map(node => node.target + ' ' + (node.any[0] ?? node.all[0] ?? node.none[0])?.message).join('; ')}`))");
        return [.. _problems, .. hindrances, .. wider > 0 ? [$"{wider} pixels wider than the window"] : Array.Empty<string>()];
    }

    /// <summary>How many sheets of paper it takes.</summary>
    public async Task<int> SheetsAsync() => Sheet().Count(Encoding.Latin1.GetString(await Page.PdfDataAsync(new PdfOptions { Format = PuppeteerSharp.Media.PaperFormat.A4 })));

    /// <summary>Keeps a picture for who works on the pages, where the variable names a folder.</summary>
    public async Task PictureAsync(string name)
    {
        if (Environment.GetEnvironmentVariable("KAFKACHAOS_PICTURES") is { Length: > 0 } folder)
        {
            await Page.ScreenshotAsync(Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"{name}.png")), new ScreenshotOptions { FullPage = true });
        }
    }

    public async ValueTask DisposeAsync() => await Page.DisposeAsync();

    private static Task SetColorsAsync(IPage page, bool isDark) =>
        page.EmulateMediaFeaturesAsync([new() { MediaFeature = MediaFeature.PrefersColorScheme, Value = isDark ? "dark" : "light" }]);

    [GeneratedRegex(@"/Type\s*/Page\b")]
    private static partial Regex Sheet();
}
