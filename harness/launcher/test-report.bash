# shellcheck shell=bash
# What ./kafkachaos test prints: its progress on standard error, and a summary on standard output. The last line is the
# sum, alone: "N passed, N failed", and ", N skipped" if any were. Sourced by ../../kafkachaos.

results=$state/test-results
passed=0 failed=0 skipped=0
# The TRX files that were counted, and the project that runs now.
counted=() unfinished=''

# report_progress <project>: shows that it is alive, less and less often, and names its first failures.
report_progress() {
  local log=$results/$1.log pause=30 elapsed=0 named=0 names count
  while sleep $pause && kill -0 $$ 2>/dev/null; do
    elapsed=$((elapsed + pause))
    names=$(sed -n 's/^  Failed /  failed: /p' "$log")
    count=$(grep -c . <<<"$names") || true
    say_progress "$1" "$(grep -cE '^  (Passed|Failed|Skipped) ' "$log")" "$count" "after $elapsed s"
    if [ "$count" != "$named" ]; then sed -n 1,3p <<<"$names" | tail -n +$((named + 1)) | shortened >&2; fi
    named=$count
    if [ $elapsed -ge $((pause * 4)) ] && [ $pause -lt 240 ]; then pause=$((pause * 2)); fi
  done
}

# say_progress <project> <tests> <failures> <time>
say_progress() { say "$1: $2 tests done $4$([ "$3" = 0 ] || echo ", of which $3 failed")"; }

# Adds the counts of a TRX file and sets $total. What ran and neither passed nor failed (aborted, timed out) failed.
read_counts() {
  local counters executed ok
  counters=$(grep -o '<Counters [^>]*>' "$1" 2>/dev/null | tail -n 1) || return 1
  total=$(counter total) executed=$(counter executed) ok=$(counter passed)
  passed=$((passed + ok))
  failed=$((failed + executed - ok))
  skipped=$((skipped + total - executed))
  counted+=("$1")
}

counter() { sed -n "s/.* $1=\"\([0-9]*\)\".*/\1/p" <<<"$counters"; }

count_failure() {
  say "$1: counted as 1 failed"
  failed=$((failed + 1))
}

# count_crash <project> <what happened>
count_crash() {
  count_failure "$1: $2"
  show_log "$1"
}

# Without a TRX file, only the log knows which tests failed and why the runner ended.
show_log() {
  local log=$results/$1.log
  [ -s "$log" ] || return 0
  {
    grep -A 7 '^  Failed ' "$log" | sed -n '1,24p' || true
    echo "  $(seen "$log" 12 '^  Passed ')"
  } | shortened >&2
}

# At the end, whatever the end is: a build that fails or an interruption is a failure, too.
sum() {
  end_background_jobs
  if [ -n "$unfinished" ]; then show_log "$unfinished"; fi
  if [ "$1" != 0 ] && [ "$failed" = 0 ]; then count_failure 'the tests did not come to their end'; fi
  if [ ${#counted[@]} != 0 ]; then
    { list_slowest; list_repeats; list_skips; list_failures; } | unescaped | shortened || true
  fi
  echo "$passed passed, $failed failed$([ "$skipped" = 0 ] || echo ", $skipped skipped")"
  exit "$1"
}

# Its file has the format of tests/durations.txt, by which the shards are made even.
list_slowest() {
  local hours minutes seconds name file=$results/durations.txt
  [ "$KAFKACHAOS_TESTS" = all ] || return 0
  sed -n 's/.* testName="\([^"]*\)".* duration="\([0-9]*\):\([0-9]*\):\([0-9]*\).*/\2 \3 \4 \1/p' "${counted[@]}" |
    sed '/^00 00 00 /d' | while read -r hours minutes seconds name; do
    printf '%s\n' "$((10#$hours * 3600 + 10#$minutes * 60 + 10#$seconds)) $name"
  done | sort -rn | unescaped >"$file"
  [ -s "$file" ] || return 0
  echo "slowest, in seconds (the rest is in $file):"
  sed -n '1,5s/^/    /p' "$file"
}

# A test that repeats a run says so in a line of its output. Tests without containers only imitate that.
list_repeats() {
  local repeats files=("$results"/KafkaChaos.{Resilience,Cluster}Tests.trx)
  repeats=$(sed -n 's/^\( *<StdOut>\)\{0,1\}\(repeated: [^<]*\).*/\2/p' "${files[@]}" 2>/dev/null | sort -u) || true
  [ -n "$repeats" ] || return 0
  at_most 5 <<<"$repeats"
  echo "repeated runs: $(grep -c . <<<"$repeats")"
}

# Each reason once, with the count and the names of its tests.
list_skips() {
  local skips reason names
  skips=$(results_that ' outcome="NotExecuted"' | describe_skips)
  [ -n "$skips" ] || return 0
  cut -f1 <<<"$skips" | sort -u | while IFS= read -r reason; do
    names=$(skipped_for "$reason")
    printf '%s\n' "skipped $(grep -c . <<<"$names"): $reason"
    at_most 5 <<<"$names"
  done
}

describe_skips() {
  local index at name reason
  while read -r index at name; do
    reason=$(message "$(result_at "$index" "$at")" |
      sed -n '1{s/^OneTimeSetUp: //; s/^SetUp : //; s/[[:space:]]/ /g; s/^ *//; p;}')
    printf '%s\t%s\n' "${reason:-no reason given}" "$name"
  done
}

skipped_for() {
  local reason name
  while IFS=$'\t' read -r reason name; do
    [ "$reason" != "$1" ] || printf '    %s\n' "$name"
  done <<<"$skips"
}

# A CI log may be all that is left, so the first failures have their messages. Of many, a method shows only one case.
list_failures() {
  local index at name most=6 lines=12 described=0 methods=' ' others=''
  [ "$failed" -le 3 ] || lines=6
  while read -r index at name; do
    if [ $described = $most ] || { [ "$failed" -gt $most ] && [[ $methods = *" ${name%%\(*} "* ]]; }; then
      others="${others}failed: $name"$'\n'
    else
      printf 'failed: %s\n' "$name"
      describe_failure "$(result_at "$index" "$at")" $lines | sed 's/^/    /'
      described=$((described + 1)) methods="$methods${name%%\(*} "
    fi
  done < <(results_that -Ev ' outcome="(Passed|NotExecuted)"')
  printf '%s' "$others" | at_most 10
  [ $described = 0 ] || echo "The whole output is in $results."
}

# describe_failure <result> <lines>: an assertion has its values at the top, and a run has its verdict at the end.
describe_failure() {
  local text count top=$(($2 / 3))
  text=$(message "$1")
  count=$(grep -c . <<<"$text") || true
  if [ "$count" -gt "$2" ]; then
    sed -n "1,${top}p" <<<"$text"
    echo '...'
    tail -n $(($2 - top)) <<<"$text"
  elif [ "$count" != 0 ]; then
    printf '%s\n' "$text"
  fi
  sed -n '/<StackTrace>/,$s/.* in .*\/\([^/]*\.cs\):line \([0-9]*\).*/at \1:\2/p' <<<"$1" | sed -n 1p
  sed -n 's/.*\(The runs of this test are kept in [^<]*\).*/\1/p' <<<"$1" | sed -n 1p
}

# results_that <arguments of grep that choose them>...: for each, the index of its file, its line, and its name.
results_that() {
  local index
  for index in "${!counted[@]}"; do
    grep -n '<UnitTestResult ' "${counted[index]}" | grep "$@" |
      sed -E "s/^([0-9]+):.* testName=\"([^\"]*)\".*/$index \\1 \\2/" || true
  done
}

# result_at <index of a file> <line>
result_at() { sed -n "1,${2}d"'; /<UnitTestResult /q; /<\/Results>/q; p' "${counted[$1]}"; }

# message <result>
message() {
  sed -n '/^ *<Message>/,$p; /<\/Message>/q' <<<"$1" | sed -E 's/^ *<Message>|<\/Message>//g; /^[[:space:]]*$/d'
}

# at_most <lines>: the first lines of its input, and the count of the others.
at_most() {
  local text count
  text=$(cat)
  count=$(grep -c . <<<"$text") || return 0
  sed -n "1,${1}p" <<<"$text"
  [ "$count" -le "$1" ] || echo "    and $((count - $1)) more"
}

unescaped() { sed 's/&quot;/"/g; s/&lt;/</g; s/&gt;/>/g; s/&amp;/\&/g'; }

# One line of a message can be a whole file.
shortened() { sed 's/^\(.\{250\}.\{150\}\)....*/\1.../'; }
