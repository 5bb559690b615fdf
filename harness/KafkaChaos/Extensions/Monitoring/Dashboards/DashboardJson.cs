using System.Text.Json;
using System.Text.Json.Nodes;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>Writes a dashboard as Grafana reads it; later versions migrate it by themselves.</summary>
internal static class DashboardJson
{
    private const int Width = 24;
    private const int RefreshWithTimeRange = 2;
    private const int SortByName = 1;

    private static readonly JsonSerializerOptions Layout = new() { WriteIndented = true };

    // Whoever looks chooses the data source.
    private static JsonObject Source => new() { ["type"] = "prometheus", ["uid"] = "${datasource}" };

    public static string Of(Dashboard dashboard)
    {
        var panels = new JsonArray();
        var top = 0;
        foreach (var (heading, row) in dashboard.Rows)
        {
            panels.Add(new JsonObject { ["id"] = panels.Count + 1, ["type"] = "row", ["title"] = heading, ["collapsed"] = false, ["gridPos"] = Place(0, top++, Width, 1), ["panels"] = new JsonArray() });
            var (width, height) = row[0].Red is null ? (Width / 2, 8) : (Width / row.Count, 4);
            foreach (var (panel, place) in row.Select((panel, place) => (panel, place)))
            {
                panels.Add(Of(panel, panels.Count + 1, Place(place * width % Width, top + (place * width / Width * height), width, height)));
            }

            top += ((row.Count * width) + Width - 1) / Width * height;
        }

        return new JsonObject
        {
            ["uid"] = dashboard.Id,
            ["title"] = dashboard.Title,
            ["tags"] = new JsonArray("kafka"),
            ["schemaVersion"] = 39,
            ["editable"] = true,
            ["graphTooltip"] = 1,
            ["refresh"] = "10s",
            ["time"] = new JsonObject { ["from"] = "now-1h", ["to"] = "now" },
            ["templating"] = new JsonObject { ["list"] = Variables(dashboard) },
            ["annotations"] = new JsonObject
            {
                ["list"] = new JsonArray(
                    Annotation("Faults by KafkaChaos", "kafkachaos_fault_active == 1", "{{fault}} {{target}}", "red"),
                    Annotation("Alerts", """ALERTS{alertstate="firing"}""", "{{alertname}}", "orange")),
            },
            ["panels"] = panels,
        }.ToJsonString(Layout) + "\n";
    }

    // There is no choice "All", because a sum over clusters would hide one that has no controller.
    private static JsonArray Variables(Dashboard dashboard) => new(
        new JsonObject { ["name"] = "datasource", ["label"] = "Data source", ["type"] = "datasource", ["query"] = "prometheus" },
        new JsonObject
        {
            ["name"] = ClusterLabel.Name,
            ["label"] = "Cluster",
            ["type"] = "query",
            ["datasource"] = Source,
            ["query"] = $"label_values({dashboard.Targets}, {ClusterLabel.Name})",
            ["refresh"] = RefreshWithTimeRange,
            ["sort"] = SortByName,
        });

    private static JsonObject Place(int left, int top, int width, int height) => new() { ["x"] = left, ["y"] = top, ["w"] = width, ["h"] = height };

    private static JsonObject Annotation(string name, string expression, string title, string color) => new()
    {
        ["name"] = name,
        ["enable"] = true,
        ["iconColor"] = color,
        ["datasource"] = Source,
        ["expr"] = ClusterLabel.Restrict(expression),
        ["step"] = "2s",
        ["titleFormat"] = title,
    };

    private static JsonObject Of(Panel panel, int id, JsonObject place)
    {
        var defaults = new JsonObject { ["unit"] = panel.Unit };
        if (panel.Red is { } red)
        {
            var (first, second) = red < 0 ? ("red", "green") : ("green", "red");
            defaults["thresholds"] = new JsonObject
            {
                ["mode"] = "absolute",
                ["steps"] = new JsonArray(new JsonObject { ["color"] = first, ["value"] = null }, new JsonObject { ["color"] = second, ["value"] = Math.Abs(red) }),
            };
        }

        return new JsonObject
        {
            ["id"] = id,
            ["type"] = panel.Red is null ? "timeseries" : "stat",
            ["title"] = panel.Title,
            ["description"] = panel.Meaning,
            ["gridPos"] = place,
            ["datasource"] = Source,
            ["fieldConfig"] = new JsonObject { ["defaults"] = defaults, ["overrides"] = new JsonArray() },
            ["options"] = panel.Red is null
                ? new JsonObject { ["legend"] = new JsonObject { ["showLegend"] = true, ["displayMode"] = "list", ["placement"] = "bottom" }, ["tooltip"] = new JsonObject { ["mode"] = "multi", ["sort"] = "desc" } }
                : new JsonObject { ["colorMode"] = "background", ["graphMode"] = "none", ["reduceOptions"] = new JsonObject { ["calcs"] = new JsonArray("lastNotNull") } },
            ["targets"] = new JsonArray([.. panel.Queries.Select((query, place) => new JsonObject
            {
                ["refId"] = ((char)('A' + place)).ToString(),
                ["datasource"] = Source,
                ["expr"] = ClusterLabel.Restrict(query.Expression),
                ["legendFormat"] = query.Legend,

                // A number must not keep the last good value of a node that has died.
                ["instant"] = panel.Red is not null,
                ["range"] = panel.Red is null,
            })]),
        };
    }
}
