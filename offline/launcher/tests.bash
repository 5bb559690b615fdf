# shellcheck shell=bash
# ./kafkachaos test [--fast|--all] [arguments of dotnet test]: the fast tests, then the cluster tests on real containers. The
# last line is the sum, alone: "N passed, N failed", and ", N skipped" if any were. Sourced by ../../kafkachaos.

test_help() {
  cat <<'END'
Description:
  Run the project's own tests: first those without containers, then the cluster tests on real ones.

Usage:
  kafkachaos test [--fast | --all] [<arguments of dotnet test>]

Options:
  --fast                 Only the tests without containers.
  --all                  Also every scenario, and every command that the README and the docs show.
  --filter <expression>  Only some tests, such as FullyQualifiedName~Planning.
  -?, -h, --help         Show help and usage information

The last line is the sum, such as "812 passed, 0 failed". Failed tests are named above it.
The exit code is 0 if every test passed.
KAFKACHAOS_TESTS_AT_ONCE says how many cluster tests run at a time: 2 if it is not set.
END
}

# What only a checkout has, below the tool's own help.
verbs_help() {
  cat <<'END'
Commands of a checkout:
  test   Run the project's own tests.
  bench  Measure KafkaChaos side by side with what it is compared to.

END
}

results=$state/test-results
passed=0 failed=0 skipped=0
failures=()

run_tests() {
  local cluster=yes filtered='' engine='' argument
  trap 'sum $?' EXIT
  case ${1:-} in
    --fast) cluster=''; shift ;;
    --all) export KAFKACHAOS_TESTS=all; shift ;;
  esac
  for argument in "$@"; do
    case $argument in --filter | --filter=* | --test-case-filter*) filtered=yes ;; esac
  done
  find_dotnet # Docker is not installed for who cannot build
  if [ -n "$cluster" ] && { engine_answers || get_engine; }; then
    engine=yes
    [ -n "$filtered" ] || make_ahead base-image "$KAFKACHAOS_HOME/offline/images/build" base
    [ -n "$filtered" ] || make_ahead prometheus-image "$KAFKACHAOS_HOME/offline/images/build" prometheus
  fi
  has_browser || ! can_install_browser || make_ahead browser-install apt_install chromium
  build
  rm -rf "$results"
  await browser-install
  run_project KafkaChaos.Tests "$filtered" "$@"
  await base-image
  await prometheus-image
  if [ -n "$engine" ]; then
    run_project KafkaChaos.ClusterTests "$filtered" "$@"
  elif [ -n "$cluster" ]; then
    count_failure 'KafkaChaos.ClusterTests: not run, for they need containers (see above)'
  fi
  if [ $((passed + failed)) = 0 ]; then count_failure 'no test ran at all'; fi
  if [ "$failed" != 0 ]; then exit 1; fi
  exit 0
}

# What takes long is made beside the build, which mostly waits for packages where there are none yet: the base of the images that
# tests make, which goes on beside the fast tests, and a browser for the tests of the pages. Where one cannot be made, the first test
# that needs it says why.
declare -A ahead=()

# make_ahead <name> <command>...
make_ahead() {
  local name=$1
  shift
  mkdir -p "$state/log"
  set -m
  detached into "$state/log/$name.log" "$@" </dev/null &
  ahead[$name]=$!
  set +m
}

await() {
  [ -n "${ahead[$1]:-}" ] || return 0
  wait "${ahead[$1]}" || true
  unset "ahead[$1]"
}

# The names that the tests look for, too.
has_browser() { [ -n "${KAFKACHAOS_BROWSER:-}" ] || command -v chromium chromium-browser google-chrome google-chrome-stable >/dev/null; }
can_install_browser() { [ "$(id -u)" = 0 ] && is_debian; }

# At the end, whatever the end is: a build that fails or an interruption is a failure, too.
sum() {
  local name line
  for name in "${!ahead[@]}"; do
    kill -TERM -- "-${ahead[$name]}" 2>/dev/null || true
    await "$name"
  done
  if [ "$1" != 0 ] && [ "$failed" = 0 ]; then count_failure 'the tests did not come to their end'; fi
  # Once more, for a log of which only the end is read.
  for line in "${failures[@]}"; do printf '%s\n' "$line"; done
  echo "$passed passed, $failed failed$([ "$skipped" = 0 ] || echo ", $skipped skipped")"
  exit "$1"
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
  if [ "$name" = KafkaChaos.ClusterTests ] && [ -z "$filtered" ] && [ "${KAFKACHAOS_TESTS:-}" != all ]; then
    set -- --filter 'TestCategory!=OnlyWithAll' "$@"
  fi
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
  local counters executed ok
  counters=$(grep -o '<Counters [^>]*>' "$1" 2>/dev/null | tail -n 1) || return 1
  total=$(counter total) executed=$(counter executed) ok=$(counter passed)
  passed=$((passed + ok))
  failed=$((failed + executed - ok))
  skipped=$((skipped + total - executed))
  mapfile -t -O "${#failures[@]}" failures < <(failed_in "$1")
}

# Each name, and below it the end of its message: there a run has its verdict.
failed_in() {
  local result at
  grep -n '<UnitTestResult ' "$1" | grep -Ev ' outcome="(Passed|NotExecuted)"' | while IFS=: read -r at result; do
    sed -E 's/.* testName="([^"]*)".*/failed: \1/' <<<"$result"
    sed -n "1,${at}d"'; /<UnitTestResult /q; /^ *<Message>/,$p; /<\/Message>/q' "$1" | sed -E 's/^ *<Message>|<\/Message>//g; /^\s*$/d; s/^/    /' | tail -n 12
  done | sed 's/&quot;/"/g; s/&lt;/</g; s/&gt;/>/g; s/&amp;/\&/g'
}

counter() { sed -n "s/.* $1=\"\([0-9]*\)\".*/\1/p" <<<"$counters"; }
