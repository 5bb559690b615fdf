# shellcheck shell=bash
# Builds what a command needs, once. Sourced by ../../kafkachaos.

solution=KafkaChaos.sln

# fingerprint <project folder or solution>: what its build is made of, by content, so that a checkout that only touches
# files does not build again. The commit counts because it is the version.
fingerprint() {
  local folders=(harness)
  cd "$KAFKACHAOS_HOME" || return
  if [ "$1" = $solution ]; then
    folders+=(tests scenarios)
    cksum README.md 2>/dev/null || true # its test is compiled
    echo "strict=${KAFKACHAOS_STRICT:-}"
  fi
  if [ -e .git ]; then git rev-parse HEAD 2>/dev/null || true; fi
  {
    find "${folders[@]}" \( -name bin -o -name obj -o -name TestResults \) -prune -o -type f -exec cksum {} +
    cksum ./*.props ./*.targets ./*.sln .editorconfig [Nn]u[Gg]et.[Cc]onfig global.json 2>/dev/null || true
  } | LC_ALL=C sort | cksum
}

stamp_of() { echo "$state/built-${1##*/}"; }
is_built() { [ -f "$tool" ] && [ "$(cat "$(stamp_of "$1")" 2>/dev/null)" = "$(fingerprint "$1")" ]; }

# build <project folder or solution>
build() {
  local log=$state/log/build.log made_of
  if is_built "$1"; then return; fi
  one_at_a_time build
  if ! is_built "$1"; then
    need_sdk
    made_of=$(fingerprint "$1")
    # All builds share the library's output, so this one outdates what the others stamped.
    rm -f "$state"/built-*
    if ! step "building ${1##*/}" "$log" compile "$1"; then
      build_failed "$1" "$log"
      exit 3
    fi
    printf '%s' "$made_of" >"$(stamp_of "$1")"
  fi
  unlock
}

find_dotnet() {
  local folder
  if command -v dotnet >/dev/null; then return; fi
  for folder in "${DOTNET_ROOT:-}" "${HOME:-}/.dotnet" /usr/share/dotnet /usr/lib/dotnet /usr/local/share/dotnet; do
    if [ -x "$folder/dotnet" ]; then
      PATH=$folder:$PATH
      return
    fi
  done
  problem 'the .NET SDK is missing' 'where:    dotnet, in PATH' "expected: SDK $(sdk_wanted) (global.json)" "$(sdk_remedy)"
  exit 3
}

sdk_wanted() { sed -n 's/.*"version": *"\([^"]*\)".*/\1 or a later 11.0/p' "$KAFKACHAOS_HOME/global.json"; }
sdk_remedy() { echo 'do:       install it from https://dotnet.microsoft.com/download/dotnet/11.0 (or your distribution: dotnet-sdk-11.0)'; }

need_sdk() {
  local said
  if said=$(cd "$KAFKACHAOS_HOME" && quiet_dotnet --version 2>&1); then return; fi
  problem 'no .NET SDK that builds this' "where:    $(command -v dotnet)" \
    "seen:     SDKs: $(dotnet --list-sdks 2>/dev/null | paste -sd ';' - | sed 's/^$/none, only a runtime/'); dotnet --version says:" \
    "$(grep -v '^$' <<<"$said" | head -n 6 | sed 's/^/            /')" "expected: SDK $(sdk_wanted) (global.json)" "$(sdk_remedy)"
  exit 3
}

# dotnet in the environment that every step needs. No build server stays behind: it would outlive
# us and hold the checkout. Where there is no home, .kafkachaos is it. Invariant: a machine without ICU is enough. Offline: whether the
# certificate of a signed package was revoked is not asked anew. Where nobody answers, restore would go on all the same, a minute later.
quiet_dotnet() {
  if [ ! -w "${HOME:-/nonexistent}" ]; then
    mkdir -p "$state/home"
    export HOME=$state/home
  fi
  NUGET_CERT_REVOCATION_MODE=${NUGET_CERT_REVOCATION_MODE:-offline} \
    DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1 DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 \
    DOTNET_GENERATE_ASPNET_CERTIFICATE=false DOTNET_CLI_USE_MSBUILD_SERVER=0 MSBUILDDISABLENODEREUSE=1 dotnet "$@"
}

# Analyzers and NuGet's audit take time and serve only developers, so only a strict build has them. Reference
# assemblies cost an eighth of the compiler's time, and pay only in later builds.
compile() {
  local options=(-c Release -v:m -p:ProduceReferenceAssembly=false)
  [ "${KAFKACHAOS_STRICT:-}" = true ] || options+=(-p:RunAnalyzers=false -p:NuGetAudit=false)
  cd "$KAFKACHAOS_HOME" || return
  with_compiler quiet_dotnet build "$1" "${options[@]}"
}

# One compiler serves all projects, under this checkout's name so that no other build uses it. It ends with the step (see attended), at
# once: nobody may debug it, which would leave files, and its socket is removed by who starts the next.
with_compiler() {
  local name
  name=kafkachaos-$(cksum <<<"$KAFKACHAOS_HOME" | cut -d' ' -f1)
  rm -f "/tmp/$name" 2>/dev/null || true
  tune_compiler
  SharedCompilationId=$name DOTNET_EnableDiagnostics=0 "$@"
}

# The compiler ends before profiling its own code could pay. So .NET optimizes only its hottest methods, but at once,
# and collects its garbage 256 MiB at a time. The numbers are hexadecimal. Call this only in a process that builds.
tune_compiler() {
  export DOTNET_TieredPGO=0 DOTNET_TC_CallCountThreshold=4000 DOTNET_TC_CallCountingDelayMs=0
  export DOTNET_GCgen0size=10000000 DOTNET_gcConcurrent=0
}

# build_failed <project folder or solution> <log>
build_failed() {
  local log=$2 errors hint=''
  errors=$(grep -E ': error [A-Z]+[0-9]+: ' "$log" |
    sed "s/ \\[[^]]*\\]\$//; s|^.*: error NU|error NU|; s|$KAFKACHAOS_HOME/||g" | sort -u | head -n 12) || true
  if grep -Eq 'error NU(1301|110[123])' "$log"; then
    hint='; a package source does not answer, or lacks a package: see dotnet nuget list source'
  fi
  problem "${1##*/} does not build" "where:    dotnet build $1 -c Release" \
    "seen:     $(sed '2,$s/^/            /' <<<"${errors:-$(tail -n 12 "$log")}")" \
    "do:       see all of it in $log$hint"
}
