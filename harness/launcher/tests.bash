# shellcheck shell=bash
# ./kafkachaos test: the tests without containers, then the cluster tests on real ones. The closing sum is in
# test-report.bash. Sourced by ../../kafkachaos.

test_help() {
  cat <<'END'
Description:
  Run the project's own tests: those without containers, then a real run with Kafka and one on ZooKeeper alone.
  The slow ones are left to .ci/run, --all, and --filter TestCategory=Slow.
  A run whose Docker engine or image can't be had is skipped. With --all, and in .ci/run, it fails.

Usage:
  kafkachaos test [--fast | --second-tier | --all] [--shard <number/count>] [<arguments of dotnet test>]

Options:
  --fast                  Leave out the real runs.
  --second-tier           What CI runs next: most faults, the pages in a browser, a new user's first run, and more.
  --all                   Both tiers, every scenario, the commands of the manual, and new random seeds. It takes hours.
  --shard <number/count>  Run one of several even parts of --second-tier or --all, such as 2/18.
  --filter <expression>   Only some tests, of either tier, such as FullyQualifiedName~Planning.
  -?, -h, --help          Show help and usage information

The last line is the sum, such as "812 passed, 0 failed". Skipped and failed tests are named above it.
The TRX files in .kafkachaos/test-results have each test's output. The exit code is 0 if no test failed.
--second-tier and --all need root on Debian or Ubuntu, and a checkout that every user can read.
KAFKACHAOS_TESTS_AT_ONCE says how many cluster tests run at a time: 2 if it is not set.
KAFKACHAOS_TESTS_SEED takes the place of the new seed of --all, to repeat a failure.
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

run_tests() {
  local tier=first cluster=yes shard='' filtered='' engine='' may_skip='' arguments=()
  read_test_options "$@"
  # Before version 4.4, bash takes an empty array for one that is not set.
  set -- ${arguments[@]+"${arguments[@]}"}
  trap 'sum $?' EXIT
  # The test projects choose their tests by these.
  export KAFKACHAOS_TESTS=$tier KAFKACHAOS_TESTS_SHARD=$shard
  if [ $tier = first ] && [ "${KAFKACHAOS_STRICT:-}" != true ]; then may_skip=true; fi
  rm -rf "$results"
  find_dotnet # Docker is not installed for who cannot build
  if [ -n "$cluster" ] && { engine_answers || get_engine; }; then
    engine=yes
    [ -n "$filtered" ] || start_default_images
  fi
  [ $tier = first ] || install_second_tier_tools
  build $solution
  [ $tier = first ] || precompile
  await_background_jobs
  tell_failed_pulls
  mkdir -p "$results"
  run_project KafkaChaos.Tests "$@"
  # Each fixture finds out what it lacks, so the runner's counts are true.
  if [ -n "$cluster" ] && [ -n "$engine$may_skip" ]; then
    [ $tier = second ] || KAFKACHAOS_SELF_TEST_MAY_SKIP=$may_skip run_project KafkaChaos.ResilienceTests "$@"
    if [ $tier != first ] || [ -n "$filtered" ]; then run_project KafkaChaos.ClusterTests "$@"; fi
  elif [ -n "$cluster" ]; then
    count_failure 'the real runs: not run, for they need containers (see above)'
  fi
  if [ $((passed + failed)) = 0 ]; then count_failure 'no test ran at all'; fi
  if [ "$failed" != 0 ]; then exit 1; fi
  exit 0
}

# Without it, the tests only take longer.
precompile() {
  step 'precompiling the tool' "$state/log/precompile.log" quiet_dotnet msbuild -restore -t:Precompile \
    "$KAFKACHAOS_HOME/tests/Precompile/Precompile.proj" -p:NuGetAudit=false || true
}

# Sets the variables of run_tests. $arguments gets those that are for dotnet test.
read_test_options() {
  while [ $# != 0 ]; do
    case $1 in
      --fast) cluster='' ;;
      --second-tier) tier=second ;;
      --all) tier=all ;;
      --shard=*) read_shard "${1#*=}" ;;
      --shard)
        read_shard "${2:-}"
        shift
        ;;
      --filter | --filter=* | --test-case-filter*)
        filtered=yes
        arguments+=("$1")
        ;;
      *) arguments+=("$1") ;;
    esac
    shift
  done
  if [ -n "$shard" ] && [ $tier = first ]; then
    problem '--shard runs a part of --second-tier or --all' "do:       ./kafkachaos test --all --shard $shard"
    exit 64
  fi
}

read_shard() {
  local pattern='^[1-9][0-9]{0,2}/[1-9][0-9]{0,2}$'
  shard=$1
  if [[ $shard =~ $pattern ]] && [ "${shard%/*}" -le "${shard#*/}" ]; then return; fi
  problem "\"$shard\" is no shard" 'expected: its number and the count of all shards, such as --shard 2/18'
  exit 64
}

# Where a tool can't be installed, the first test that needs it names it.
install_second_tier_tools() {
  local packages=() command
  { [ "$(id -u)" = 0 ] && is_debian; } || return 0
  has_browser || packages+=(chromium)
  for command in bzip2 clang gcc make mmdebstrap patchelf shellcheck; do
    command -v $command >/dev/null || packages+=("$command")
  done
  command -v musl-gcc >/dev/null || packages+=(musl-tools linux-libc-dev)
  command -v ansible-playbook >/dev/null || packages+=(ansible-core)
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

# test_project <name> <arguments of dotnet test>...: to be attended.
test_project() {
  local name=$1
  shift
  cd "$KAFKACHAOS_HOME" || return
  # The terminal logger would hide the console logger. One project has no attachments to merge.
  export MSBUILDTERMINALLOGGER=off VSTEST_DISABLE_ARTIFACTS_POSTPROCESSING=1
  quiet_dotnet test "tests/$name/$name.csproj" --no-build -c Release \
    --results-directory "$results" --logger "trx;LogFileName=$name.trx" --logger 'console;verbosity=minimal' "$@"
}

# run_project <name> <arguments of dotnet test>...
run_project() {
  local name=$1 code=0 before=$failed total
  attended test_project "$@" || code=$?
  if ! read_counts "$results/$name.trx"; then
    if [ -n "$filtered$shard" ] && [ $code = 0 ]; then return; fi # nothing matched
    count_failure "$name: its runner left no result (exit code $code)"
  elif [ $code != 0 ] && [ "$failed" = "$before" ]; then
    count_failure "$name: its runner ended with exit code $code and told of no failed test"
  elif [ "$total" = 0 ] && [ -z "$filtered$shard" ]; then
    count_failure "$name: not one test ran"
  fi
}
