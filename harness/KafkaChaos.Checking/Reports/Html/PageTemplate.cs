using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace KafkaChaos.Reports;

/// <summary>The pages' templates, styles and scripts, which are embedded resources.</summary>
internal static class PageTemplate
{
    /// <summary>The style of the picture of the sites, and of the timeline.</summary>
    public static string SitesStyle => Read("sites.css");

    /// <param name="owner">A type of the assembly that has the page's own files.</param>
    /// <param name="page">Its name, such as <c>report</c>: a template, a style and, where it has data, a script.</param>
    /// <param name="parts">What stands where, as HTML; <c>data</c> as JSON.</param>
    /// <param name="moreStyles">Style sheets beside its own, by <see cref="Read"/>.</param>
    public static string Fill(
        Type owner, string page, IReadOnlyDictionary<string, string> parts, params IEnumerable<string> moreStyles)
    {
        var script = parts.ContainsKey("data") ? Read($"{page}.js", owner) : "";
        var all = new Dictionary<string, string>(parts)
        {
            ["style"] = Read("common.css") + string.Concat(moreStyles) + Read($"{page}.css", owner),
            ["script"] = script,
            // The browser runs this script and no other, whatever a run wrote into the page.
            ["script-hash"] = $"'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(script)))}'",
            // A "<" in the data could end its element.
            ["data"] = parts.GetValueOrDefault("data", "").Replace("<", "\\u003c", StringComparison.Ordinal),
        };
        // Before anything of a run stands in the page: that is never taken for a place.
        var template = Read($"{page}.html", owner).Replace("{{head}}", Read("head.html"), StringComparison.Ordinal);
        return Place.Replace(template, match => all[match.Groups[1].Value]);
    }

    /// <summary>A file of the assembly that has <paramref name="owner"/>, or of this one.</summary>
    public static string Read(string name, Type? owner = null)
    {
        using var resource = (owner ?? typeof(PageTemplate)).Assembly.GetManifestResourceStream($"Pages/{name}")
            ?? throw new InvalidOperationException($"the assembly has no page resource {name}");
        using var reader = new StreamReader(resource);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }

    private static Regex Place => field ??= new(@"\{\{([a-z-]+)\}\}");
}
