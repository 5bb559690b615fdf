# shellcheck shell=bash
# The last line of ./kafkachaos test: "N passed, N failed", and ", N skipped" if any were. dotnet test itself reports
# each failure. Sourced by ../../kafkachaos.

results=$state/test-results
passed=0 failed=0 skipped=0

# Adds the counts of a TRX file and sets $total. What ran and neither passed nor failed (aborted, timed out) failed.
read_counts() {
  local counters executed ok
  counters=$(grep -o '<Counters [^>]*>' "$1" 2>/dev/null | tail -n 1) || return 1
  total=$(counter total) executed=$(counter executed) ok=$(counter passed)
  passed=$((passed + ok))
  failed=$((failed + executed - ok))
  skipped=$((skipped + total - executed))
}

counter() { sed -n "s/.* $1=\"\([0-9]*\)\".*/\1/p" <<<"$counters"; }

count_failure() {
  say "$1: counted as 1 failed"
  failed=$((failed + 1))
}

# At the end, whatever the end is: a build that fails or an interruption is a failure, too.
sum() {
  end_background_jobs
  if [ "$1" != 0 ] && [ "$failed" = 0 ]; then count_failure 'the tests did not come to their end'; fi
  # A test that repeats a run passes, so dotnet test doesn't show the line in which it says so.
  sed -n 's/^\( *<StdOut>\)\{0,1\}\(repeated: [^<]*\).*/\2/p' \
    "$results"/KafkaChaos.{Resilience,Cluster}Tests.trx 2>/dev/null | sort -u || true
  echo "$passed passed, $failed failed$([ "$skipped" = 0 ] || echo ", $skipped skipped")"
  exit "$1"
}
