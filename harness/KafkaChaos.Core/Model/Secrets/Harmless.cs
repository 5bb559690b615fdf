using System.Text.RegularExpressions;

namespace KafkaChaos.Model;

/// <summary>The parts of settings, commands and URLs that may be stored and printed. All others may be secrets.</summary>
internal static class Harmless
{
    public const string Hidden = "***";

    // Kafka doesn't declare the settings of its own authorizers.
    private static readonly string[] OfAuthorizer = ["super.users", "allow.everyone.if.no.acl.found"];

    /// <summary>Whether a table knows the setting as no password, or its value only names a class.</summary>
    public static bool IsSetting(string name, string value)
    {
        var setting = new StatedSetting(name, value);
        var takesClass = setting.TakesClass || setting.IsJaas || ZooKeeperKeys.TakesClass(name);
        return (IsKnown(setting) && !UrlBeyondHost.IsMatch(value)) || (takesClass && setting.Items.All(ClassName.IsMatch));
    }

    /// <returns>The value, or a mark in its place.</returns>
    public static string Value(string name, string value) => IsSetting(name, value) ? value : Hidden;

    public static Dictionary<string, string> Settings(IReadOnlyDictionary<string, string> settings) =>
        settings.ToDictionary(setting => setting.Key, setting => Value(setting.Key, setting.Value));

    /// <summary>The program with the space behind it. It is empty if the command begins otherwise, as with a variable.</summary>
    public static string StartOf(string command) => ProgramName.Match(command).Value;

    /// <summary>A command as messages name it, such as <c>./login.sh ***</c>.</summary>
    public static string Command(string command) =>
        StartOf(command) is var start && start == command ? command.Trim() : $"{start.Trim()} {Hidden}".Trim();

    /// <summary>Keeps the scheme, the host and the port of a URL, and replaces its login and the rest.</summary>
    public static string Url(string url, Func<string, string> replace)
    {
        if (UrlParts.Match(url) is not { Success: true, Groups: var parts })
        {
            return replace(url);
        }

        var login = parts["login"].Success ? $"{replace(parts["login"].Value)}@" : "";
        return parts["scheme"].Value + login + parts["host"].Value + replace(parts["rest"].Value);
    }

    /// <summary>Takes the login out of each URL in a text.</summary>
    public static string WithoutLogins(string text) => Login.Replace(text, "://");

    private static bool IsKnown(StatedSetting setting)
    {
        if ((setting.Known ?? SettingTable.Topics.Find(setting.Name)) is { } known)
        {
            return !known.IsPassword;
        }

        // Only Kafka's tables mark passwords. kafka-python has Java's names, with underscores.
        var (name, ofClient) = (setting.Name, setting.Name.Replace('_', '.'));
        var isOfZooKeeper = ZooKeeperKeys.IsKnown(name) && !ZooKeeperKeys.TakesClass(name);
        var isOfClient = ClientSettingNames.All.Contains(ofClient) && !ofClient.StartsWith("sasl.", StringComparison.Ordinal);
        return (isOfZooKeeper || isOfClient || OfAuthorizer.Contains(name)) && !SecretPatterns.IsPasswordName(name);
    }

    private static Regex ProgramName => field ??= new(@"^\s*[\w./~][\w./~+-]*(\s+|\z)");

    private static Regex ClassName => field ??= new(@"^([a-z_]\w*\.)+[A-Z][\w$]*\z");

    private static Regex UrlParts => field ??= new(
        @"^(?<scheme>\w+://)((?<login>[^/]*)@)?(?<host>[\w.${}-]*(:[0-9]+)?([/?#]|\z))(?<rest>.*)",
        RegexOptions.Singleline);

    private static Regex Login => field ??= new(@"://[^/\s]*@");

    private static Regex UrlBeyondHost => field ??= new(@"://[^,\s]*([@?]|/[^,\s])");
}
