# shellcheck shell=bash
# Keeps an earlier night's results from passing for those of a suite whose tool never starts. The tool's SuiteStart
# does the same from then on. Sourced by ../../kafkachaos and the CI jobs.

# write_not_started <folder of runs> [page of the command]: suite.json stays, because it has the earlier nights.
write_not_started() {
  local text='The suite has not started. The log of its job says why.'
  local policy="default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'"
  mkdir -p -- "$1" || return
  grep -qsF -e "$policy" -e 'Not started.' -- "$1/suite.html" || { set_aside "$1/junit.xml" && set_aside "$1/suite.html"; } || return
  printf '%s\n' '<testsuites tests="1" failures="0" errors="1">' '<testsuite name="suite" tests="1" failures="0" errors="1">' \
    "<testcase classname=\"suite\" name=\"run\"><error type=\"not started\" message=\"$text\"/></testcase>" \
    '</testsuite></testsuites>' >"$1/junit.xml"
  printf '%s\n' '<!doctype html>' "<meta http-equiv=\"Content-Security-Policy\" content=\"$policy\">" \
    "<title>Not started.</title><h1>Not started.</h1><p>$text</p>" >"$1/suite.html"
  # Only our own pages have that policy.
  if [ -n "${2:-}" ] && grep -qsF -- "$policy" "$1/$2"; then cat -- "$1/suite.html" >"$1/$2"; fi
}

# set_aside <file>: one that no suite wrote must neither pass for its result nor be lost.
set_aside() {
  local aside=$1.old
  [ -f "$1" ] || return 0
  while [ -e "$aside" ]; do aside=$aside.old; done
  mv -- "$1" "$aside" || return
  echo "$1 is not from a suite; it is now $aside" || true
}

# remove_shard <folder of runs> <shard, such as 2/4>: a merge must not take last night's file for tonight's.
remove_shard() { rm -f -- "$1/shard-${2%%/*}-of-${2##*/}.json"; }

# mark_without_tool <arguments of the tool>...: only the tool can tell a suite from one scenario. So if it can't be
# built, every run counts as a suite.
mark_without_tool() {
  local runs
  case $1 in
    run) runs=$(value_of --runs "$@") && runs=${runs:-$KAFKACHAOS_HOME/runs} ;;
    check) case " $* " in *' --shards '*) runs=$(value_of --shards "$@") && runs=${runs:-$2} ;; *) return ;; esac ;;
    *) return ;;
  esac
  tell_not_started
  [ -d "$runs" ] || return
  write_not_started "$runs" "${2:-}.html" >&2
  remove_shard "$runs" "$(value_of --shard "$@")"
}

tell_not_started() { echo '### Not started.' >>"${GITHUB_STEP_SUMMARY:-/dev/null}"; }

# value_of <option> <arguments>...
value_of() {
  local option=$1
  while shift && [ $# != 0 ]; do
    case $1 in
      "$option") printf '%s' "${2:-}" && return ;;
      "$option"[=:]*) printf '%s' "${1#"$option"?}" && return ;;
    esac
  done
}
