namespace KafkaChaos.Extensions.Monitoring;

/// <summary>One chart or number of a dashboard.</summary>
/// <param name="Title">What it shows.</param>
/// <param name="Unit">By Grafana's names.</param>
/// <param name="Meaning">What to think of it.</param>
/// <param name="Queries">In PromQL, each with the name of its lines.</param>
internal sealed record Panel(string Title, string Unit, string Meaning, params IReadOnlyList<(string Expression, string Legend)> Queries)
{
    /// <summary>From which value on it is red; null for a chart. A number that is bad below a value has it negative.</summary>
    public double? Red { get; init; }
}

/// <summary>A dashboard of Grafana.</summary>
/// <param name="Id">Of its file and its address.</param>
/// <param name="Title">As Grafana lists it.</param>
/// <param name="Targets">Selects series that each cluster has for which this dashboard is meant.</param>
/// <param name="Rows">What belongs together, under a heading.</param>
internal sealed record Dashboard(
    string Id, string Title, string Targets, IReadOnlyList<(string Heading, IReadOnlyList<Panel> Panels)> Rows);
