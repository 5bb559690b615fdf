# shellcheck shell=bash
# ./kafkachaos test: the tests without containers, then the cluster tests on real ones. The last line is the sum, alone:
# "N passed, N failed", and ", N skipped" if any were. Sourced by ../../kafkachaos.

test_help() {
  cat <<'END'
Description:
  Run the project's own tests: those without containers, then the resilience suite's three quick runs.
  A run whose Docker engine or image can't be had is skipped. With --all, and in .ci/run, it fails.

Usage:
  kafkachaos test [--fast | --second-tier | --all] [<arguments of dotnet test>]

Options:
  --fast                 Leave out the real runs.
  --second-tier          What CI runs next: every fault once, the pages in a browser, a new user's first run, and more.
  --all                  Both tiers, every scenario, and every command that the README and the docs show.
  --filter <expression>  Only some tests, of either tier, such as FullyQualifiedName~Planning.
  -?, -h, --help         Show help and usage information

The last line is the sum, such as "812 passed, 0 failed". Skipped and failed tests are named above it.
The exit code is 0 if no test failed.
KAFKACHAOS_TESTS_AT_ONCE says how many cluster tests run at a time: 2 if it is not set.
END
}

# What only a checkout has, below the tool's own help.
verbs_help() {
  cat <<'END'
Commands of a checkout:
  test        Run the project's own tests.
  bench       Run the project's benchmarks.
END
}

results=$state/test-results
passed=0 failed=0 skipped=0
failures='' skips=''

run_tests() {
  local tier=first cluster=yes filtered='' engine='' may_skip='' argument
  trap 'sum $?' EXIT
  case ${1:-} in
    --fast) cluster=''; shift ;;
    --second-tier) tier=second; shift ;;
    --all) tier=all; shift ;;
  esac
  # The test projects choose their tests by it.
  export KAFKACHAOS_TESTS=$tier
  if [ $tier = first ] && [ "${KAFKACHAOS_STRICT:-}" != true ]; then may_skip=true; fi
  for argument in "$@"; do
    case $argument in --filter | --filter=* | --test-case-filter*) filtered=yes ;; esac
  done
  find_dotnet # Docker is not installed for who cannot build
  if [ -n "$cluster" ] && { engine_answers || get_engine; }; then
    engine=yes
    [ -n "$filtered" ] || start_default_images
  fi
  [ $tier = first ] || install_second_tier_tools
  rm -rf "$results"
  build $solution
  await_background_jobs
  [ $tier = second ] || run_project KafkaChaos.StandInTests "$filtered" "$@"
  run_project KafkaChaos.Tests "$filtered" "$@"
  # Each fixture finds out what it lacks, so the runner's counts are true.
  if [ -n "$cluster" ] && [ -n "$engine$may_skip" ]; then
    [ $tier = second ] || KAFKACHAOS_SELF_TEST_MAY_SKIP=$may_skip run_project KafkaChaos.ResilienceTests "$filtered" "$@"
    if [ $tier != first ] || [ -n "$filtered" ]; then run_project KafkaChaos.ClusterTests "$filtered" "$@"; fi
  elif [ -n "$cluster" ]; then
    count_failure 'the real runs: not run, for they need containers (see above)'
  fi
  if [ $((passed + failed)) = 0 ]; then count_failure 'no test ran at all'; fi
  if [ "$failed" != 0 ]; then exit 1; fi
  exit 0
}

# Where a tool can't be installed, the first test that needs it names it.
install_second_tier_tools() {
  local packages=() command
  { [ "$(id -u)" = 0 ] && is_debian; } || return 0
  has_browser || packages+=(chromium)
  for command in clang mmdebstrap patchelf shellcheck; do
    command -v $command >/dev/null || packages+=("$command")
  done
  command -v ip >/dev/null || packages+=(iproute2)
  command -v java >/dev/null || packages+=(default-jre-headless)
  [ -d /usr/lib/python3/dist-packages/kafka ] || packages+=(python3-kafka)
  [ -d /usr/lib/python3/dist-packages/confluent_kafka ] || packages+=(python3-confluent-kafka)
  [ -d /usr/lib/python3/dist-packages/pg8000 ] || packages+=(python3-pg8000)
  if [ "$tier" = all ]; then
    command -v javac >/dev/null || packages+=(default-jdk-headless)
    [ -e /usr/share/java/junit-platform-console.jar ] || packages+=(junit5)
    [ -d /usr/lib/python3/dist-packages/pytest ] || packages+=(python3-pytest)
    command -v npm >/dev/null || packages+=(npm)
    [ -d /usr/lib/python3/dist-packages/avro ] || packages+=(python3-avro)
    [ -d /usr/lib/python3/dist-packages/google/protobuf ] || packages+=(python3-protobuf)
  fi
  command -v ps >/dev/null || packages+=(procps)
  command -v lsof >/dev/null || packages+=(lsof)
  [ -e /usr/share/keyrings/debian-archive-keyring.gpg ] || packages+=(debian-archive-keyring)
  [ -e /usr/aarch64-linux-gnu/include/fcntl.h ] || packages+=(libc6-dev-arm64-cross)
  [ -e /usr/x86_64-linux-gnu/include/fcntl.h ] || packages+=(libc6-dev-amd64-cross)
  [ ${#packages[@]} = 0 ] || in_background test-tools apt_install "${packages[@]}"
}

# The names that the tests look for, too.
has_browser() {
  [ -n "${KAFKACHAOS_BROWSER:-}" ] || command -v google-chrome google-chrome-stable chromium chromium-browser >/dev/null
}

# At the end, whatever the end is: a build that fails or an interruption is a failure, too.
sum() {
  end_background_jobs
  if [ "$1" != 0 ] && [ "$failed" = 0 ]; then count_failure 'the tests did not come to their end'; fi
  # Once more, for a log of which only the end is read.
  list_repeats
  list_skips
  printf '%s' "$failures"
  echo "$passed passed, $failed failed$([ "$skipped" = 0 ] || echo ", $skipped skipped")"
  exit "$1"
}

# A test that repeats a run says so in a line of its output. Tests without containers only imitate that.
list_repeats() {
  local repeats files=("$results"/KafkaChaos.{Resilience,Cluster}Tests.trx)
  repeats=$(sed -n 's/^\( *<StdOut>\)\{0,1\}\(repeated: [^<]*\).*/\2/p' "${files[@]}" 2>/dev/null | sort -u) || true
  [ -z "$repeats" ] || printf '%s\n' "$repeats" "repeated runs: $(grep -c . <<<"$repeats")"
}

# Each reason once, with the count and the names of its tests.
list_skips() {
  local reason names
  printf '%s' "$skips" | cut -f1 | sort -u | while IFS= read -r reason; do
    names=$(skipped_for "$reason")
    printf '%s\n' "skipped $(grep -c . <<<"$names"): $reason" "$names"
  done
}

skipped_for() {
  local reason name
  while IFS=$'\t' read -r reason name; do
    [ "$reason" != "$1" ] || echo "    $name"
  done <<<"$skips"
}

count_failure() {
  say "$1: counted as 1 failed"
  failed=$((failed + 1))
}

test_project() { cd "$KAFKACHAOS_HOME" && quiet_dotnet test "$@"; }

# run_project <name> <filtered> <arguments of dotnet test>...
run_project() {
  local name=$1 filtered=$2 code=0 before=$failed total
  shift 2
  attended test_project "tests/$name/$name.csproj" --no-build -c Release \
    --results-directory "$results" --logger "trx;LogFileName=$name.trx" --logger 'console;verbosity=normal' "$@" || code=$?
  if ! read_counts "$results/$name.trx"; then
    if [ -n "$filtered" ] && [ $code = 0 ]; then return; fi # nothing matched
    count_failure "$name: its runner left no result (exit code $code)"
  elif [ $code != 0 ] && [ "$failed" = "$before" ]; then
    count_failure "$name: its runner ended with exit code $code and told of no failed test"
  elif [ "$total" = 0 ] && [ -z "$filtered" ]; then
    count_failure "$name: not one test ran"
  fi
}

# Adds the counts and the failures of a TRX file and sets $total. What ran and neither passed nor failed (aborted, timed out) failed.
read_counts() {
  local counters executed ok named
  counters=$(grep -o '<Counters [^>]*>' "$1" 2>/dev/null | tail -n 1) || return 1
  total=$(counter total) executed=$(counter executed) ok=$(counter passed)
  passed=$((passed + ok))
  failed=$((failed + executed - ok))
  skipped=$((skipped + total - executed))
  named=$(results_in "$1" describe_skip ' outcome="NotExecuted"') || true
  [ -z "$named" ] || skips=$skips$named$'\n'
  named=$(results_in "$1" describe_failure -Ev ' outcome="(Passed|NotExecuted)"') || true
  [ -z "$named" ] || failures=$failures$named$'\n'
}

# These get a test's name, and read its message. A run has its verdict at the end of that.
describe_failure() {
  echo "failed: $1"
  sed 's/^/    /' | tail -n 12
}

describe_skip() {
  local reason
  reason=$(sed -n '1{s/^OneTimeSetUp: //; s/^SetUp : //; s/[[:space:]]/ /g; s/^ *//; p;}')
  printf '%s\t%s\n' "${reason:-no reason given}" "$1"
}

# results_in <TRX file> <function that describes one> <arguments of grep that choose the results>...
results_in() {
  local result at name
  grep -n '<UnitTestResult ' "$1" | grep "${@:3}" | while IFS=: read -r at result; do
    name=$(sed -E 's/.* testName="([^"]*)".*/\1/' <<<"$result")
    sed -n "1,${at}d"'; /<UnitTestResult /q; /^ *<Message>/,$p; /<\/Message>/q' "$1" |
      sed -E 's/^ *<Message>|<\/Message>//g; /^[[:space:]]*$/d' | "$2" "$name"
  done | sed 's/&quot;/"/g; s/&lt;/</g; s/&gt;/>/g; s/&amp;/\&/g'
}

counter() { sed -n "s/.* $1=\"\([0-9]*\)\".*/\1/p" <<<"$counters"; }
