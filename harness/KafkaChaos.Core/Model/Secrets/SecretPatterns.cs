using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;

namespace KafkaChaos.Model;

/// <summary>Recognizes secrets in the texts that are kept whole: logs, and what a user types for a file.</summary>
/// <remarks>A line may have megabytes, so no pattern may fail after it has read far, and then begin again nearby.</remarks>
internal static class SecretPatterns
{
    /// <summary>Stands between the words of a command that is a list, because a word may have spaces.</summary>
    public const char WordSeparator = '\f';

    // These tell about a secret, or are the key of a record.
    private const string NotAbout = """
        ^(?!-*(ask|no)-|.*(file|path|location|dir|folder|class|algorithm|iterations|length|enabled?|type|name|provider
            |source|client.id|[._]ms|seconds|minutes|hours|topic|exception|backend|through|-private-key
            |(partition|routing|record|message|sort|cache).?key)$)
        """;

    // Secrets that are in quotes, or are a word of a list, end only there.
    private const string Quoted = """
        (?<=\f)(?<secret>[^\f]+)|(?<=\f-[\w.-]+=)(?<secret>[^\f]+)
        |\\"(?<secret>(?:(?!\\").|\\\\\\")+?)\\"|"(?<secret>(?:\\.|[^"\\])+)"|'(?<secret>[^']+)'
        """;

    private const string Assigned = $"""(?:{Quoted}|(?<secret>[^\s"';&]+))""";
    private const string Argument = $"""(?!-)(?:{Quoted}|(?<secret>[^\s"';]+))""";

    private const string Login = """["']?[^\s:%"']+:(?<secret>[^\s"']+)""";
    private const string UpToAtSign = @"(?:(?<secret>[^@\s]+)@|[^@\s]+)";

    private const RegexOptions Spaced = RegexOptions.IgnorePatternWhitespace;
    private const RegexOptions AnyCase = Spaced | RegexOptions.IgnoreCase;

    // A command goes on after the ampersand of a URL, and in a line that continues it.
    private const string RestOfCommand = @"(?>(?:[^|;&\n]+|&(?=\w)|(?<=\\\r?)\n|\n(?=-\S|\w+/))*)";

    // Each name has one of these, and so has each form without an option.
    // Most lines of a log have none, and so are spared the patterns.
    private static readonly SearchValues<string> OfNames = Signs(
        "pass pw secret cred digest key token licen jaas user certif auth cookie dsn pat pin salt sig private webhook");

    private static readonly SearchValues<string> OfForms = Signs(
        "@ <<< pass pwd key= sig= user_ bearer cookie identified -----begin "
        + "ghp_ gho_ ghu_ ghs_ ghr_ _pat_ glpat- xox k_live_ akia eyj slack");

    /// <summary>Whether the name says that any value is a secret.</summary>
    public static bool IsPasswordName(string name) => name is not "OLDPWD" && PasswordName.IsMatch(name);

    /// <summary>Whether it says that a value is one, unless that is ordinary.</summary>
    public static bool IsSecretName(string name) =>
        name.AsSpan().ContainsAny(OfNames) && (IsPasswordName(name) || DoubtfulName.IsMatch(name));

    /// <summary>Whether a setting, a variable or a header is a secret, by its name or by its value.</summary>
    public static bool IsSecretVariable(string name, string value) => IsSecret(name, value) || IsRandom(name, value);

    /// <summary>Whether a value looks generated, as keys and tokens do.</summary>
    public static bool IsRandom(string name, string value) => Random.IsMatch(value) && !IdName.IsMatch(name);

    /// <summary>Whether a value could be a secret itself, unlike a flag, a class, or a reference to one.</summary>
    public static bool IsLiteral(string value) => !NoSecret.IsMatch(value) && !InputIds.AreIn(value);

    /// <summary>Whether it is a short word or number, which any text may have for another reason.</summary>
    public static bool IsOrdinary(string value) =>
        value.Length < 4 || (value.Length < 12 && (value.All(char.IsLetter) || value.All(char.IsDigit)));

    /// <summary>The secrets in a text, from left to right.</summary>
    /// <param name="text">A command, a URL, a template, or a line of a log.</param>
    /// <param name="isKnown">Tells of further names and values that are secrets.</param>
    public static IEnumerable<Group> In(string text, Func<string, string, bool>? isKnown = null) =>
        from secret in InForms(text).Concat(BehindNames(text, isKnown))
        where secret.Success && IsLiteral(secret.Value)
        orderby secret.Index, secret.Length descending
        select secret;

    /// <summary>Replaces each secret <see cref="In"/> a text.</summary>
    public static string Replace(string text, Func<string, string> replacement, Func<string, string, bool>? isKnown = null)
    {
        var (replaced, at) = (new StringBuilder(), 0);
        foreach (var secret in In(text, isKnown).Where(secret => secret.Index + secret.Length > at))
        {
            var start = Math.Max(at, secret.Index);
            replaced.Append(text, at, start - at);
            at = secret.Index + secret.Length;
            replaced.Append(replacement(text[start..at]));
        }

        return at == 0 ? text : replaced.Append(text.AsSpan(at)).ToString();
    }

    private static bool IsSecret(string name, string value)
    {
        var isFolder = name == "PWD" && value.StartsWith('/');
        var isKeyFile = name.EndsWith("key", StringComparison.OrdinalIgnoreCase) && FilePath.IsMatch(value) && !Random.IsMatch(value);
        var isNamedSo = IsPasswordName(name) || (DoubtfulName.IsMatch(name) && !IsOrdinary(value) && !value.Contains('('));
        return isNamedSo && IsLiteral(value) && !Choice.IsMatch(value) && !isFolder && !isKeyFile;
    }

    private static SearchValues<string> Signs(string words) => SearchValues.Create(words.Split(' '), StringComparison.OrdinalIgnoreCase);

    private static IEnumerable<Group> InForms(string text) => text.AsSpan().ContainsAny(OfForms) || AnyOption.IsMatch(text)
        ? Forms.Matches(text).Concat(Scoped.SelectMany(form => form.Matches(text))).Select(match => match.Groups["secret"])
        : [];

    // Only a value that may be a secret is read, because another one may have further names in it.
    private static IEnumerable<Group> BehindNames(string text, Func<string, string, bool>? isKnown)
    {
        var label = isKnown is not null || text.AsSpan().ContainsAny(OfNames) ? Label.Match(text) : Match.Empty;
        while (label.Success)
        {
            var (name, end) = (label.Groups["name"].Value, label.Index + label.Length);
            var isNamedSo = IsSecretName(name);
            var value = (isNamedSo ? Value : ShortValue).Match(text, end).Groups["secret"];
            if (value.Success && ((isNamedSo && IsSecret(name, value.Value)) || isKnown?.Invoke(name, value.Value) == true))
            {
                yield return value;
            }

            label = Label.Match(text, isNamedSo && value.Success ? value.Index + value.Length : end);
        }
    }

    private static Regex PasswordName => field ??= new(
        $"""
        webhook|{NotAbout}.*(passw(or)?d|passphrase|pwd|secret|credential|creds|superDigest
            |(api|access|account|license|auth|private|master|signing|encryption|keystore|ssl)[_.-]?key(?![a-z])
            |((?<!by|com|ask)pass|token|license|jaas.config|user.info|key.pem|certificate.chain|truststore.certificates)$
            |(?<![a-z])((pass|pw)(?![a-z])|(authorization|cookie|dsn|pat|pin|salt|signature)$))
        """,
        AnyCase);

    private static Regex DoubtfulName => field ??= new(
        $"""
        {NotAbout}(?!.*(ur[il]|host|port|sock|endpoint|domain|mode|method|mechanism|user|issuer|ttl|timeout
            |serializer|converter|strategy|field|prefix|format)$)
        .*(key$|(?<![a-z])(key|token|auth|authorization|cookie|jaas|private|license|dsn|pat|pin|salt|signature)(?![a-z]))
        """,
        AnyCase);

    // A name and what leads to its value: a sign, a tag's end, a second text in quotes, or the space behind an option.
    // A colon without a space may belong to a path, an address or a shell's variable.
    private static Regex Label => field ??= new(
        """
        (?<![\w.-])(?!(?i:key)(?![\w.-]))(?<name>(?>[\w.-]+))
        (?:(?:\\?["']\]?)?(?>[\ \t]*)(?:=>|:?=|(?<![/@][\w.-]+):(?![?+/]|[-=]?\}|\d+[/,]|\d{2,5}\b)|:(?=[\s"'])|(?<=["']\s*):)
            (?:(?>\s*)(?=\\?["'])|(?>[\ \t]*))
        |(?<=<[\w.-]+)>
        |["'](?>[\s,]*)(?:["']?value["']?(?>\s*)[:=](?>\s*))?(?=["'])(?!.[^"']{0,99}["']\s*:)
        |(?<=(?<![\w.-])-[\w.-]+)(?>\s+)(?!-))
        """,
        Spaced);

    private static Regex Value => field ??= new(
        $$"""
        \G(?:{{Quoted}}|(?<=[^=]>)(?<secret>[^<]{1,999})</|(?<==)\{(?<secret>[^}"']{0,99};[^}]{0,99})\}
        |(?<=":\s*)(?<secret>[^\s"',}\]]+)|(?<=\w\s+)(?!\$\()(?<secret>(?:\\.|[^\s"';|<>()])+)
        |["']?(?:(?:basic|bearer|digest|token|apikey|negotiate|ntlm|oauth|splunk)(?:\ |%20))?
            (?<secret>(?:\\\ |[^\s"';&])+))
        """,
        AnyCase);

    private static Regex AnyOption => field ??= new(@"\s-\S");

    private static Regex ShortValue => field ??= new("""\G\\?["']?(?<secret>\w{1,11})\b""");

    private static Regex Choice => field ??= new(
        @"^(none|null|true|false|yes|no|on|off|required|requested|want|need|optional|\[hidden\])[,)}\]]*\z", RegexOptions.IgnoreCase);

    private static Regex FilePath => field ??= new(@"^[\w.~-]*(/[\w.-]+)+\z");

    // A name such as BillingService2Group is made of words.
    private static Regex Random => field ??= new(
        @"^((?=.*[0-9])(?=.*[a-z])(?=.*[A-Z])(?!(?>[A-Z]?[a-z]{2,}|V?\d+|[_/-])+\z)\w[\w+/=-]{19,}|[0-9a-f]{32,})\z");

    private static Regex IdName => field ??= new("(commit|sha|revision|cluster.?id)$", RegexOptions.IgnoreCase);

    // Kafka's own references look like ${file:PATH:KEY}. In a shell's ${NAME:-TEXT}, the text may be the password.
    private static Regex NoSecret => field ??= new(
        """
        ^(\s*|(?i:true|false|null)|\*+|\$[A-Z_][A-Z0-9_]*|\{\w*\}?|\[|([a-z0-9]+\.){2,}\w*LoginModule
            |[\w./~-]+\.(json|pem|key|jks|p12|txt|ya?ml))\z
        |^(\$\(|`)
        |\$\{\w+(:(?![-=][^}])(?:(?!\$\{)[^}])*)?\}
        """,
        RegexOptions.IgnorePatternWhitespace);

    // An address without an at sign is matched without a secret, so that the search goes on after it.
    private static Regex Forms => field ??= new(
        $$"""
        ://(?:[^/:@\s]*:(?:(?<secret>[^/\s]+)@|(?!\d+/){{UpToAtSign}})|(?<secret>\w{20,})@)
        |jdbc:oracle:\w+:\w+/{{UpToAtSign}}
        |(?<=\w):(?<secret>[^\s@/:]{1,99})@(?!sha256)[\w.-]{1,99}(?:\(|:\d)
        |(?<secret>-----BEGIN[A-Z\ ]*PRIVATE\ KEY(?:\ BLOCK)?-----(?>(?:[^-]+|-(?!----))*)(?:-----END[A-Z\ ]*-----)?)
        |\b(?<secret>(?-i:gh[pousr]_|github_pat_|glpat-|xox[abp]-|[sr]k_live_|AKIA|eyJ|hooks\.slack\.com/)[\w./-]{16,})
        |\b(?:bearer\ (?<secret>[^\s"']+)|cookie:\ *(?<secret>[^"'\n\f]+))
        |(?:[?&](?:key|sig)=|\buser_[\w.@-]{1,99}\ *=\ *(?=\\?")){{Assigned}}
        |\b(?:identified\s+by|password)\s+'(?<secret>[^']+)'
        |\b(?:echo|printf)\s+{{Argument}}(?<!\s)
            (?=\s*\|\s*(?:(?:ssh\b[^|;&\n]*\s["']?)?sudo\s+(?:-\w+\s+)*-\w*S|[^|;&\n]{0,199}--password-stdin))
        |-pass(?:in|out)?\s+pass:{{Argument}}
        |(?-i:
            \bsshpass\s+(?:-\w\s+)*?-p\s*{{Argument}}
            |-p(?<=\s-[ulU]\s+\S+\s+-p)\s+(?![\d:]+(?:\s|$)|/){{Argument}}
            |-pw\s+{{Argument}}
            |-U\s*["']?(?:(?!-U[^%])[^\s:%"'])+%(?<secret>[^\s"']+))
        """,
        AnyCase);

    private static ScopedPattern[] Scoped => field ??=
    [
        Option(@"(?:mysql|mariadb)\w*", $@"-p(?!\s){Argument}"),
        Option(@"mongo\w*|cqlsh|racadm|rabbitmqadmin|fence_\w+|login", $@"-p\s*{Argument}"),
        Option(@"ipmitool|sqlcmd|mosquitto_\w+", $@"-P\s*{Argument}"),
        Option("(?:redis|valkey)-cli", $@"-a\s+{Argument}"),
        Option(@"ldap\w+", $@"-w\s*{Argument}"),
        Option("curl|govc", $"""(?:--user[\s=]|-(?>[a-zA-Z]*?u)|-[a-zA-Z]*u(?=[\s"']))\s*{Login}"""),
        Option("https?", $@"(?:--auth[\s=]|-a\s+){Login}"),
        Option("curl", """(?:--cookie|-b)\s+["']?[\w.-]+=(?<secret>[^\s"';]+)"""),
        Option("(?i:sqlplus)", @"\w+/(?<secret>[^\s@]+)@"),
        new(new(@"\bsudo\b.*", RegexOptions.IgnoreCase), new($@"<<<\s*{Argument}", Spaced)),

        // In a connection string, only a semicolon ends a password.
        new(
            new(@"(?<![^;\n\f])(?:(?>[^;\n\f]+)(?=;)|(?<=;)\s?\w+=)"),
            new("""(?<![\w.-])(?:password|pwd)=(?<secret>[^;"'\n\f]+)""", RegexOptions.IgnoreCase)),
    ];

    private static ScopedPattern Option(string programs, string option) =>
        new(new($@"\b(?:{programs})\b{RestOfCommand}"), new($@"(?<=\s){option}", Spaced));
}
