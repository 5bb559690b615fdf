namespace KafkaChaos.Checking;

/// <summary>What people read in place of a check's id. Programs and batch files keep using the id.</summary>
internal static class CheckTitles
{
    /// <summary>The titles of those checks whose ids don't say enough.</summary>
    public static IReadOnlyDictionary<string, string> ById { get; } = new Dictionary<string, string>
    {
        ["completed"] = "run completed",
        ["bite"] = "fault took effect",
        ["restarts"] = "rolling restart",
        ["harness"] = "test machine",
        ["software"] = "software versions",
        ["distance"] = "site latency",
        ["recording"] = "complete history",
        ["quorum-windows"] = "quorum write pauses",
        ["quorum-leadership"] = "one quorum leader",
        ["rebuild"] = "quorum rebuild",
        ["controller"] = "controller failover",
        ["leaders-at-end"] = "leaders at the end",
        ["double-leadership"] = "one leader per epoch",
        ["false-health"] = "hidden outage",
        ["survival"] = "predicted survival",
        ["latency"] = "produce latency",
        ["lost"] = "lost records",
        ["lost-on-disk"] = "records on disk",
        ["unseen"] = "final read",
        ["moved"] = "changed offsets",
        ["duplicated"] = "duplicate records",
        ["reordered"] = "record order",
        ["aborted-read"] = "failed sends in log",
        ["phantom"] = "records never sent",
        ["unknown"] = "unconfirmed sends",
        ["consumed-lost"] = "consumed but lost",
        ["undelivered"] = "undelivered records",
        ["poll-skip"] = "skipped records",
        ["backward-read"] = "consumer rewinds",
        ["consumed-reordered"] = "consumed order",
        ["consumed-moved"] = "consumed offsets",
        ["consumed-aborted"] = "failed sends consumed",
        ["consumed-phantom"] = "consumed, never sent",
        ["placement"] = "replica placement",
        ["service-risk"] = "at risk",
        ["service-lost"] = "lost inputs",
        ["service-duplicates"] = "duplicate outputs",
        ["service-answers"] = "HTTP answers",
        ["leftovers"] = "cleanup",
    };

    public static string Of(string id) => ById.GetValueOrDefault(id) ?? id.Replace('-', ' ');

    /// <summary>For a check that didn't pass, which the reader may want to look up or list as a known failure.</summary>
    public static string WithId(string id) => Of(id) is var title && title != id ? $"{title} ({id})" : id;
}
