namespace KafkaChaos.Extensions.Services;

/// <summary>Lets a job's <c>kafka-topics</c> work on the run's cluster, which has some of its topics already.</summary>
/// <remarks>
/// The tool is a Bash script, and Bash first runs the file that <c>BASH_ENV</c> names. That works wherever the job's
/// command is: in its Compose file, in a mounted script, or in its image.
/// </remarks>
internal static class TopicToolShim
{
    /// <summary>Leads to the brokers without a login, which a job that asks ZooKeeper doesn't have.</summary>
    public const int Port = 61092;

    // The cluster may have no ZooKeeper. Up to Kafka 2.5, --if-not-exists works only with one, and up to 2.1 nothing else does.
    private static readonly string Script = $$$"""
        kafkachaos_topics() {
          local word words=() changed=() isAddress= output code
          while IFS= read -rd '' word; do words+=("$word"); done </proc/$$/cmdline
          [[ ${words[1]-} == *kafka-topics* && -f ${words[1]} ]] || return 0
          [[ " ${words[*]}" == *" --create"* || " ${words[*]}" == *" --zookeeper"* ]] || return 0
          for word in "${words[@]}"; do
            case $isAddress$word in
              --zookeeper) isAddress=yes: ;;
              yes:* | --zookeeper=*) isAddress=; changed+=(--bootstrap-server 127.0.0.1:{{{Port}}}) ;;
              --if-not-exists) ;;
              *) changed+=("$word") ;;
            esac
          done
          output=$(BASH_ENV= "${changed[@]}" 2>&1) && code=0 || code=$?
          case $code:$output in
            0:*) ;;
            *"is not a recognized option"*) return 0 ;;
            *"already exists"*) output="The run's cluster has this topic already." code=0 ;;
          esac
          printf '%s\n' "$output"
          exit "$code"
        }
        kafkachaos_topics
        """;

    /// <summary>For the job's environment. Bash expands <c>BASH_ENV</c>, so that writes the file itself.</summary>
    public static IReadOnlyDictionary<string, string> Variables { get; } = new Dictionary<string, string>
    {
        ["KAFKACHAOS_SHIM"] = Script.ReplaceLineEndings("\n"),
        ["BASH_ENV"] = """$(file=${TMPDIR:-/tmp}/.kafkachaos-$$; printf '%s\n' "$KAFKACHAOS_SHIM" >"$file" && echo "$file")""",
    };
}
