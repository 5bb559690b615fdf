using System.Text.RegularExpressions;
using static KafkaChaos.Tool.UpgradeUrgency;

namespace KafkaChaos.Tool;

/// <summary>
/// Holds the names, values and classes in an ensemble's settings against the release that it goes to.
/// </summary>
internal sealed class ZooKeeperSettingChecks(EnsembleUpgrade upgrade)
{
    // Once a release acts on these, old and new servers can't talk, clients are locked out, or there is no rollback.
    private static readonly string[] Disruptive =
    [
        "sslQuorum", "multiAddress.enabled", ZooKeeperKeys.SecurePort, "client.portUnification", "dynamicConfigFile",
        "oraclePath", "sessionRequireClientSASLAuth", "enforce.auth.enabled", "snapshot.compression.method",
        "DigestAuthenticationProvider.digestAlg", "observerMasterPort",
    ];

    // Teams set these ahead of an upgrade.
    private static readonly string[] Preparing =
        [ZooKeeperKeys.FipsMode, VersionRule.TrustEmptySnapshot, "admin.enableServer", "admin.serverPort"];

    private readonly EnsembleSettings _stated = upgrade.Stated;
    private readonly string _source = $"the jars of ZooKeeper {ZooKeeperKeys.Table.StandIn($"{upgrade.To}")}";

    public IEnumerable<UpgradeObstacle> Obstacles()
    {
        var refused =
            from setting in _stated.All
            let fix = setting.Value is null ? null : FixOfRefused(setting)
            where fix is not null
            select new UpgradeObstacle(MustChange, $"{upgrade.Target} doesn't start with {setting}.", fix, _source)
                .At([setting]);
        var rest = _stated.All.Where(setting => setting.Value is null || FixOfRefused(setting) is null).ToList();
        var awakened = rest.Where(Awakens).ToLookup(IsDisruptive);
        return
        [
            .. refused,
            .. About(awakened[true], MustChange,
                names => $"ZooKeeper {upgrade.From} ignores {names}, and a rolling upgrade can't turn that on safely.",
                "Remove it until the upgrade is over."),
            .. About(awakened[false], Changes,
                names => $"ZooKeeper {upgrade.From} ignores {names}, and {upgrade.To} doesn't.",
                "Remove what you don't want."),
            .. About(rest.Where(IsDropped), Changes,
                names => $"{upgrade.Target} no longer acts on {names}.",
                "Remove it after the upgrade."),
            .. About(rest.Where(ZooKeeperKeys.IsPlugIn).Except(upgrade.IgnoredSuppliers), Unknown,
                names => $"The class in {names} doesn't come with {upgrade.Target}.",
                "Put a build for that release on every server's class path, and rehearse with your own image."),
            .. About(rest.Where(IsUnreadValue), Unknown,
                names => $"The import could not read the value of ZooKeeper's {names}.",
                "Import rendered files, or add the value under original-settings."),
            .. About(rest.Where(setting => !ZooKeeperKeys.IsKnown(setting.Name)), Check,
                names => $"Not judged, because ZooKeeper itself has no such setting: {names}.",
                "If an image or a plug-in reads it, see whether its new release still does."),
        ];
    }

    private static KnownSetting? In(Version release, StatedSetting setting) =>
        ZooKeeperKeys.Table.Find(ZooKeeperKeys.KeyOf(setting.Name), $"{release}");

    private static bool IsDisruptive(StatedSetting setting) =>
        Disruptive.Contains(ZooKeeperKeys.KeyOf(setting.Name))
            && setting.Value?.ToUpperInvariant() is not ("FALSE" or "SHA1" or "");

    // The parser reads numbers as it always has, so the running servers vouch for those.
    private bool IsUnreadValue(StatedSetting setting) => setting.Value is null
        && (ZooKeeperKeys.TakesClass(setting.Name)
            || (setting.Name == "electionAlg" && upgrade.Brings("3.6.0"))
            || (In(upgrade.To, setting) is { Kind: "boolean" } && upgrade.Brings("3.7.0"))
            || (In(upgrade.To, setting) is { Kind: not "string" } && In(upgrade.From, setting) is null));

    private bool Awakens(StatedSetting setting) =>
        In(upgrade.From, setting) is null && In(upgrade.To, setting) is not null
        && !Preparing.Contains(ZooKeeperKeys.KeyOf(setting.Name));

    private bool IsDropped(StatedSetting setting) =>
        In(upgrade.From, setting) is not null && In(upgrade.To, setting) is null;

    /// <returns>Null if the new release starts with the setting.</returns>
    private string? FixOfRefused(StatedSetting setting)
    {
        const string AuditLogger = "org.apache.zookeeper.audit.Log4jAuditLogger";
        var (name, value) = (setting.Name, setting.Value!);
        var wrongKind =
            In(upgrade.To, setting) is { } known && !ZooKeeperKeys.IsOption(name) && known.Expected(value) is not null
            ? known.Kind
            : null;
        return name switch
        {
            "electionAlg" when value != "3" && upgrade.Reaches("3.6.0") =>
                "Set electionAlg=3. Stop all servers for that change, because two algorithms elect no leader together.",
            "version" when upgrade.Brings("3.5.0") && !value.All(char.IsAsciiHexDigit) => "Remove it.",
            "maxSessionTimeout" when upgrade.Brings("3.5.0") && Number(name) is { } most and >= 0
                && most < LeastSession() =>
                $"Set minSessionTimeout={most}.",
            _ when WithoutElectionPort.IsMatch(setting.Line) && upgrade.Reaches("3.5.0") =>
                "Give each server a second port for elections, as in HOST:2888:3888.",
            _ when value == AuditLogger && upgrade.Reaches("3.8.0") && _stated.On("audit.enable").Count > 0 =>
                "Remove it. Each release has its own logger as the default.",
            _ when wrongKind == "boolean"
                && (upgrade.Reaches("3.7.0") || name is "standaloneEnabled" or "reconfigEnabled") =>
                In(upgrade.From, setting) is null
                    ? "Remove it."
                    : $"Set {name}=false, which is what ZooKeeper {upgrade.From} reads.",
            _ => wrongKind == "int" ? "Remove it, or give a whole number." : null,
        };
    }

    private long LeastSession() =>
        Number("minSessionTimeout") is { } least and >= 0 ? least : 2 * (Number("tickTime") ?? 3000);

    private long? Number(string key) => long.TryParse(_stated.ValuesOf(key, "")[0], out var number) ? number : null;

    private List<UpgradeObstacle> About(
        IEnumerable<StatedSetting> settings, UpgradeUrgency urgency, Func<string, string> what, string remedy)
    {
        var all = settings.ToList();
        var names = Names.And(all.Select(setting => setting.Name).Distinct());
        return all.Count == 0 ? [] : [new UpgradeObstacle(urgency, what(names), remedy, _source).At(all)];
    }

    private static Regex WithoutElectionPort => field ??= new(
        @"^server\.[0-9]+=(\[.*\]|[^:]*):(?<port>[0-9]+)(\z|:\k<port>\b)");
}
