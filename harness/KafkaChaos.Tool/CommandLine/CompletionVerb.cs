using System.CommandLine;
using System.Text.RegularExpressions;

namespace KafkaChaos.Tool;

/// <summary><c>completion bash|zsh</c>: a script that completes commands, options and built-in names.</summary>
/// <remarks>The script holds all words itself, because a call of the launcher may start a build.</remarks>
internal static class CompletionVerb
{
    private const string Bash = """
        _kafkachaos() {
          local offers files word current=${COMP_WORDS[COMP_CWORD]} before=()
          # bash splits --format=json into three words.
          for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do [ "$word" = = ] || before+=("$word"); done
          [ "$current" != = ] || current=
          _kafkachaos_offers "$current" "${before[@]}"
          COMPREPLY=()
          while IFS= read -r word; do COMPREPLY+=("$word"); done < <(
            compgen -W "$offers" -- "$current"
            [ -z "$files" ] || compgen -f -- "$current"
          )
          [ -z "$files" ] || compopt -o filenames -o default 2>/dev/null
          return 0
        }
        complete -F _kafkachaos kafkachaos

        """;

    private const string Zsh = """
        _kafkachaos() {
          local offers files code=1
          local -a before=("${(@)words[2,CURRENT-1]}")
          compset -P 1 '--*=' && before+=("${IPREFIX%=}")
          _kafkachaos_offers "$PREFIX" "${before[@]}"
          compadd -- ${=offers} && code=0
          [ -n "$files" ] && _files && code=0
          return code
        }
        (( $+functions[compdef] )) || { autoload -Uz compinit && compinit; }
        compdef _kafkachaos kafkachaos

        """;

    public static Command Create()
    {
        var shell = new Argument<string>("shell")
        {
            Description = "bash or zsh. Load the script with source in your ~/.bashrc or ~/.zshrc.",
        };
        shell.AcceptOnlyFromAmong("bash", "zsh");
        var verb = new Verb(
            "completion",
            "Print a script for tab completion in bash or zsh.",
            "completion bash > ~/.kafkachaos.bash && source ~/.kafkachaos.bash",
            "completion zsh > ~/.kafkachaos.zsh && source ~/.kafkachaos.zsh") { shell };
        verb.SetAction(parsed =>
        {
            Console.Out.Write(Script(parsed.RootCommandResult.Command, parsed.GetValue(shell)!));
            return ExitCode.Passed;
        });
        return verb;
    }

    public static string Script(Command root, string shell)
    {
        var commands = CommandTree.Visible(root).ToList();
        return $$"""
            # Sets offers and files, from the word to complete and the words before it.
            _kafkachaos_offers() {
              local current=$1 verb='' previous='' word
              shift
              for word in "$@"; do
                case $previous:$verb/$word in
                  -*) ;;
                  {{string.Join(" | ", commands.Skip(1).Select(command => $"*:{KeyOf(command)}"))}}) verb=$verb/$word ;;
                esac
                previous=$word
              done
              offers='' files=''
              case $verb:$previous:$current in
            {{string.Join('\n', commands.SelectMany(command => Cases(command, root)))}}
              esac
            }
            {{(shell == "zsh" ? Zsh : Bash)}}
            """;
    }

    private static IEnumerable<string> Cases(Command command, Command root)
    {
        var key = KeyOf(command);
        var options = command.Options.Where(option => !option.Hidden).ToList();
        foreach (var option in options.Where(HelpText.TakesValue))
        {
            yield return Case($"{key}:{option.Name}:*", HelpText.ValuesOf(option), PathName.IsMatch(option.HelpName ?? ""));
        }

        yield return Case($"{key}:*:-*", options.Select(option => option.Name).Union(["--help"]), hasFiles: false);
        if (command.Name == HelpVerb.Name)
        {
            foreach (var parent in root.Subcommands.Where(verb => verb.Subcommands.Count > 0))
            {
                yield return Case($"{key}:{parent.Name}:*", NamesBelow(parent), hasFiles: false);
            }

            yield return Case($"{key}:*", NamesBelow(root), hasFiles: false);
            yield break;
        }

        // Only an argument with a fixed set of values has a validator.
        var takesFiles = command.Arguments.Any(argument => argument.Validators.Count == 0);
        yield return Case($"{key}:*", NamesBelow(command).Union(command.Arguments.SelectMany(HelpText.ValuesOf)), takesFiles);
    }

    private static IEnumerable<string> NamesBelow(Command command) =>
        command.Subcommands.Where(below => !below.Hidden).Select(below => below.Name);

    private static string KeyOf(Command command) => string.Concat(CommandTree.PathOf(command).Select(word => $"/{word}"));

    // Names come from files in a checkout, and bash expands the words that it offers.
    private static string Case(string pattern, IEnumerable<string> words, bool hasFiles) =>
        $"    {pattern}) offers='{string.Join(' ', words.Where(BuiltIns.IsPlain))}'{(hasFiles ? " files=yes" : "")} ;;";

    private static Regex PathName => field ??= new(@"file|folder|dir|\.", RegexOptions.IgnoreCase);
}
