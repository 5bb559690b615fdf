using System.Text.RegularExpressions;

namespace KafkaChaos.Model;

/// <summary>Tells which settings and variables are secrets, and finds the secrets in a command.</summary>
internal static class SecretPatterns
{
    /// <summary>Stands between the words of a command that is a list, because a word may have spaces.</summary>
    public const char WordSeparator = '\f';

    // These tell about a secret, or are the key of a record.
    private const string NotAbout =
        "(?!.*(file|path|location|dir|folder|class|algorithm|iterations|length|enabled?|type|name|provider|source|client.id|[._]ms"
        + "|(partition|routing|record|message|sort|cache).?key)$)";

    private const string Password = "(?:(?<!by|com|ask)pass(?:word|wd|phrase)?|pwd|secret|token|credentials?|superDigest)";
    private const string Key = "(?:api|access|secret|account|license|auth)[_.-]?key";
    private const string Name = $@"(?<![\w.-])[\w.-]*(?:{Password}|{Key})";

    // Secrets that are in quotes, or are a word of a list, end only there.
    private const string Quoted = """
        (?<=\f)(?<secret>[^\f]+)|(?<=\f-[\w.-]+=)(?<secret>[^\f]+)
        |\\"(?<secret>.+?)\\"|"(?<secret>(?:\\.|[^"\\])+)"|'(?<secret>[^']+)'
        """;

    private const string Assigned = $"""(?:{Quoted}|(?<secret>[^\s"';&]+))""";
    private const string Argument = $"""(?!-)(?:{Quoted}|(?<secret>[^\s"';]+))""";

    private const string User = """["']?[^\s:%"']+""";
    private const string AtLeast20 = "{20,}";

    // What may stand between a program and its option.
    private const string Options = @"\b[^|;&\n]*\s";

    /// <summary>Whether a setting of Kafka, ZooKeeper, a client or a plug-in holds a secret.</summary>
    public static bool IsSecretSetting(string name) => SettingName.IsMatch(name);

    /// <summary>The same of an environment variable or a header, whose names follow no list.</summary>
    public static bool IsSecretVariable(string name) =>
        name is not ("PWD" or "OLDPWD") && (SettingName.IsMatch(name) || VariableName.IsMatch(name));

    /// <summary>Whether a value looks generated, as keys and tokens do.</summary>
    public static bool IsRandom(string name, string value) => Random.IsMatch(value) && !IdName.IsMatch(name);

    /// <summary>Whether a value could be a secret itself, unlike a flag, a class, or a reference to one.</summary>
    public static bool IsLiteral(string value) => !NoSecret.IsMatch(value) && !InputIds.AreIn(value);

    /// <summary>The secrets in a command, a URL, a template or a list of options, each with the text that announces it.</summary>
    public static IEnumerable<(string Before, string Value)> In(string text) =>
        from match in Embedded.Matches(text).Concat(InConnectionString.Matches(text))
        let secret = match.Groups["secret"]
        where IsLiteral(secret.Value)
        select (text[match.Index..secret.Index], secret.Value);

    private static Regex SettingName => field ??= new(
        $"^{NotAbout}.*(passw(or)?d|passphrase|pwd|secret|credential|({Password}|key|license|jaas.config|user.info|key.pem"
        + "|keystore.certificate.chain|truststore.certificates)$)",
        RegexOptions.IgnoreCase);

    private static Regex VariableName => field ??= new(
        $"webhook|^{NotAbout}(?!.*(ur[il]|host|port|sock|endpoint|domain|mode|method|mechanism|user|issuer|ttl|timeout)$)(.*[^a-z])?"
        + "(pass|pw|token|auth|authorization|cookie|jaas|private|license|dsn|pat|pin|salt|signature)([^a-z]|$)",
        RegexOptions.IgnoreCase);

    private static Regex Random => field ??= new(@"^((?=.*[0-9])(?=.*[a-z])(?=.*[A-Z])\w[\w+/=-]{19,}|[0-9a-f]{32,})\z");

    private static Regex IdName => field ??= new("(commit|sha|revision|cluster.?id)$", RegexOptions.IgnoreCase);

    // Kafka's own references look like ${file:PATH:KEY}. In a shell's ${NAME:-TEXT}, the text may be the password.
    private static Regex NoSecret => field ??= new(
        """
        ^(\s*|(?i:true|false|null)|\*+|\$[A-Z_][A-Z0-9_]*|\{\w*\}?|\[|([a-z0-9]+\.){2,}\w*LoginModule
            |[\w./~-]+\.(json|pem|key|jks|p12|txt|ya?ml))\z
        |^(\$\(|`)
        |\$\{\w+(:(?![-=][^}])[^}]*)?\}
        """,
        RegexOptions.IgnorePatternWhitespace);

    // Only a semicolon ends a password there.
    private static Regex InConnectionString => field ??= new(
        """(?<![\w.-])(?:password|pwd)=(?:(?<=;\s?\w+=)|(?=[^;\n\f]*;))(?<secret>[^;"'\n\f]+)""", RegexOptions.IgnoreCase);

    private static Regex Embedded => field ??= new(
        $"""
        ://(?:[^/:@\s]*:(?:(?<secret>[^/\s]+)|(?!\d+/)(?<secret>[^@\s]+))|(?<secret>\w{AtLeast20}))@
        |(?:jdbc:oracle:\w+:|\bsqlplus{Options})\w+/(?<secret>[^\s@]+)@
        |<{Name}>(?<secret>[^<]+)<
        |(?<![\w.-])(?:authorization["']?\s?:\s*["']?(?:\w+\ )?|cookie:\s*|bearer\ )(?<secret>[^\s"']+)
        |{Name}(?:=|\\?"\s?:\s?|:\ ){Assigned}
        |(?<![\w.-])(?:[\w.-]+key|(?<=[?&])(?:key|sig|signature)|user_[\w.@-]+(?==\\?"))=(?![~.]?/){Assigned}
        |(?=-)(?!--?(?:ask|no)-){Name}\s+{Argument}
        |\b(?:identified\s+by|password)\s+'(?<secret>[^']+)'
        |\b(?:echo|printf)\s+{Argument}(?=\s*\|\s*(?:ssh{Options}["']?)?sudo\s+(?:-\w+\s+)*-\w*S)
        |-pass(?:in|out)?\s+pass:{Argument}
        |<<<(?<=\bsudo\b.*)\s*{Argument}
        |(?-i:
            -p(?<=\b(?:mysql|mariadb)\w*{Options}-p)(?!\s){Argument}
            |-p(?<=\bsshpass\s+(?:-\w\s+)*-p|\b(?:mongo\w*|cqlsh|racadm|rabbitmqadmin|fence_\w+|login){Options}-p)\s*{Argument}
            |-p(?<=\s-[ulU]\s+\S+\s+-p)\s+(?![\d:]+(?:\s|$)|/){Argument}
            |-P(?<=\b(?:ipmitool|sqlcmd|mosquitto_\w+){Options}-P)\s*{Argument}
            |-a(?<=\b(?:redis|valkey)-cli{Options}-a)\s+{Argument}
            |-w(?<=\bldap\w+{Options}-w)\s*{Argument}
            |-pw\s+{Argument}
            |(?<!\S)(?:--user[\s=]|-[a-zA-Z]*?u\s*)(?<=\b(?:curl|govc){Options}\S*\s*){User}:(?<secret>[^\s"']+)
            |(?:--auth[\s=]|-a\s+)(?<=\bhttps?{Options}\S*\s*){User}:(?<secret>[^\s"']+)
            |(?<!\S)(?:--cookie|-b)(?<=\bcurl{Options}\S*)\s+["']?[\w.-]+=(?<secret>[^\s"';]+)
            |-U\s*{User}%(?<secret>[^\s"']+))
        """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace);
}
