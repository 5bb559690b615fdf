# shellcheck shell=bash
# A Docker engine that answers: the one that is there, else (root on Debian or Ubuntu) installed and started. Sourced by
# ../../kafkachaos.

default_socket=/var/run/docker.sock

# Testcontainers, the docker command and offline/images must mean the same engine: what only the command's context knows, or
# the rootless socket, is put into DOCKER_HOST for all of them.
choose_engine() {
  [ -z "${DOCKER_HOST:-}" ] || return 0
  local host=
  if [ -n "${DOCKER_CONTEXT:-}" ] || grep -qs '"currentContext"' "${DOCKER_CONFIG:-${HOME:-}/.docker}/config.json"; then
    host=$(docker context inspect --format '{{.Endpoints.docker.Host}}' 2>/dev/null || true)
  elif [ ! -S "$default_socket" ] && [ -S "${XDG_RUNTIME_DIR:-/nonexistent}/docker.sock" ]; then
    host=unix://$XDG_RUNTIME_DIR/docker.sock
  fi
  case $host in '' | "unix://$default_socket") ;; *) export DOCKER_HOST=$host ;; esac
}

# Does an engine answer? What it or the client said is in $docker_said. The docker command is used if there is one; else
# curl; else a socket that exists is believed, and the tool finds out.
docker_said=
docker_answers() {
  local code=0
  ask_docker || code=$?
  docker_said=$(paste -sd ' ' - <<<"$docker_said" | sed 's/^ *//')
  return $code
}
ask_docker() {
  local address=${DOCKER_HOST:-unix://$default_socket}
  if command -v docker >/dev/null; then
    docker_said=$(within 20 docker version --format '{{.Server.Version}}' 2>&1)
  elif [ "${address#unix://}" = "$address" ]; then
    docker_said='no docker command to ask it with'
  elif command -v curl >/dev/null; then
    docker_said=$(curl --silent --show-error --fail --max-time 20 --unix-socket "${address#unix://}" http://docker/_ping 2>&1)
  else
    docker_said="no socket ${address#unix://}"
    [ -S "${address#unix://}" ]
  fi
}

engine_answers() {
  choose_engine
  docker_answers
}

# After engine_answers said no: 0 when one answers now; else a message and 3.
get_engine() {
  if set_up_engine; then return; fi
  say 'these work without Docker: ./kafkachaos plan three-zones, and ./kafkachaos test --fast'
  return 3
}

set_up_engine() {
  case $docker_said in
    *'permission denied'* | *'Permission denied'*)
      no_permission
      return 3
      ;;
  esac
  if [ -n "${DOCKER_HOST:-}" ] && [ "$DOCKER_HOST" != "unix://$default_socket" ]; then
    problem 'no Docker engine answers' "where:    $DOCKER_HOST (DOCKER_HOST or the Docker context)" "seen:     $docker_said" \
      'do:       start that engine; or unset DOCKER_HOST, and the default socket is used'
    return 3
  fi
  if ! may_start_docker; then
    problem 'no Docker engine answers, and none can start here' "where:    $default_socket" "seen:     $docker_said" \
      'expected: the capabilities SYS_ADMIN and NET_ADMIN, which even root lacks in an unprivileged container' \
      "do:       $container_remedy"
    return 3
  fi
  if [ "$(id -u)" != 0 ] || ! { is_debian || command -v dockerd >/dev/null; }; then
    no_docker
    return 3
  fi
  one_at_a_time docker
  local code=0
  if ! docker_answers; then { install_docker && start_docker; } || code=3; fi
  unlock
  return $code
}

docker_packages=(docker.io iptables ca-certificates)
container_remedy='start the container with --privileged, or name another engine in DOCKER_HOST'

# Not even sudo gets beyond the bounding set of capabilities. A daemon that systemd starts has its own.
may_start_docker() {
  local bounding net_admin=12 sys_admin=21
  bounding=$(sed -n 's/^CapBnd:[[:space:]]*//p' /proc/self/status 2>/dev/null) || true
  if [ -z "$bounding" ] || has_systemd; then return 0; fi
  (((16#$bounding >> net_admin & 1) && (16#$bounding >> sys_admin & 1)))
}

no_permission() {
  local remedy='allow the socket in what confines root here (a container, SELinux or AppArmor), or set DOCKER_HOST'
  [ "$(id -u)" = 0 ] || remedy="sudo usermod -aG docker $(id -un), then log in anew; or run as root"
  problem 'no permission to use Docker' "where:    ${DOCKER_HOST:-$default_socket}, as $(id -un)" "seen:     $docker_said" \
    "do:       $remedy"
}

no_docker() {
  local remedy='install and start it: https://docs.docker.com/engine/install/'
  if command -v dockerd >/dev/null; then
    remedy='run this as root, which starts it'
    if has_systemd; then remedy="start it: sudo systemctl start docker; or $remedy"; fi
  elif is_debian; then
    remedy="sudo apt-get install --no-install-recommends ${docker_packages[*]}; or run this as root, which does that"
  fi
  problem 'no Docker engine answers' "where:    $default_socket" "seen:     $docker_said" \
    'expected: Docker Engine 20.10 or later' "do:       $remedy"
}

# shellcheck source=/dev/null
is_debian() { [ -r /etc/os-release ] && (. /etc/os-release && case " ${ID:-} ${ID_LIKE:-} " in *' debian '* | *' ubuntu '*) ;; *) exit 1 ;; esac); }
has_cgroups() { mountpoint -q /sys/fs/cgroup; } # some init mounted them; else the package cgroupfs-mount does
has_systemd() { [ -d /run/systemd/system ]; }

# Some CI systems give a job a terminal, at which nobody sits. The variables are those of CiVariables.cs.
agrees() {
  local answer job=${TF_BUILD:-}${JENKINS_URL:-}${TEAMCITY_VERSION:-}${CODEBUILD_BUILD_ID:-}${bamboo_buildKey:-}${GO_PIPELINE_NAME:-}
  if [ ! -t 0 ] || [ "${CI:-${job:-false}}" != false ]; then return 0; fi
  # Standard error may go to a log, where nobody would see the question.
  printf 'kafkachaos: %s [y/N] ' "$1" 2>/dev/null >/dev/tty || say "$1 [y/N]"
  read -r answer && [[ $answer == [Yy] || $answer == [Yy][Ee][Ss] ]]
}

install_docker() {
  local log=$state/log/docker-install.log packages=("${docker_packages[@]}")
  if command -v dockerd >/dev/null; then return; fi
  has_cgroups || packages+=(cgroupfs-mount)
  if ! agrees "Docker is missing. Install ${packages[*]} with apt-get, and start Docker?"; then
    problem 'Docker was not installed' \
      "do:       apt-get install --no-install-recommends ${packages[*]}; or name an engine in DOCKER_HOST"
    return 3
  fi
  if step "installing ${packages[*]}" "$log" apt_install "${packages[@]}" docker-cli? && command -v dockerd >/dev/null; then return; fi
  problem 'Docker cannot be installed' "where:    apt-get install ${packages[*]}" "$(seen "$log")" \
    "do:       make apt-get work (mirror, proxy, disk), or install Docker Engine 20.10 or later by hand; log: $log"
  return 3
}

has_compose() { docker compose version >/dev/null 2>&1 || [[ $(docker-compose version --short 2>/dev/null) == [2-9]* ]]; }

# For bench defects. Where this can't be done, the benchmark says what is missing.
install_patcher() {
  local packages=()
  command -v javac >/dev/null || packages+=(default-jdk-headless)
  [ -e "${JAVASSIST:-/usr/share/java/javassist.jar}" ] || packages+=(libjavassist-java)
  if [ ${#packages[@]} != 0 ] && [ "$(id -u)" = 0 ] && is_debian; then
    step "installing ${packages[*]}" "$state/log/patcher-install.log" apt_install "${packages[@]}" || true
  fi
}

# For the container of a CI job. Only a service's Compose file needs it, so the suite goes on without it.
install_compose() {
  local log=$state/log/compose-install.log package=docker-compose
  if has_compose; then return; fi
  # Ubuntu's docker-compose is Compose 1.
  if grep -qs '^ID=ubuntu' /etc/os-release; then package='docker-compose-v2'; fi
  if [ "$(id -u)" = 0 ] && is_debian; then
    step "installing $package" "$log" apt_install "$package" docker-buildx? || true
  fi
  has_compose || say "Docker Compose 2 could not be installed, so a service's Compose file can't run"
}

# In a session of its own, so that an interrupted launcher does not leave dpkg half done. Where systemd does not run, run level 1
# keeps the package's own script from starting a daemon: start_docker does it, detached from us. A package with a "?" is installed
# where the distribution has it: docker-cli is one of its own from Debian 13 on.
apt_install() {
  has_systemd || export RUNLEVEL=1
  export DEBIAN_FRONTEND=noninteractive
  # shellcheck disable=SC2016 # expanded by the inner shell
  setsid -w bash -c '
    there() { local one; for one in "$@"; do case $one in *\?) ! apt-cache show "${one%?}" >/dev/null 2>&1 || echo "${one%?}" ;; *) echo "$one" ;; esac; done; }
    install() { apt-get install -y -q --no-upgrade -o DPkg::Lock::Timeout=300 --no-install-recommends $(there "$@"); }
    install "$@" || { apt-get update -q -o DPkg::Lock::Timeout=300 && install "$@"; }' apt_install "$@"
}

daemon_log() { if [ -w /var/log ]; then echo /var/log/kafkachaos-dockerd.log; else echo "$state/log/dockerd.log"; fi; }

start_docker() {
  local log
  log=$(daemon_log)
  if has_systemd; then
    step 'starting Docker' "$state/log/docker-start.log" start_by_systemd && return
    problem 'Docker does not start' 'where:    systemctl start docker' "$(seen "$state/log/docker-start.log")" 'do:       journalctl -u docker'
    return 3
  fi
  if step 'starting Docker' "$state/log/docker-start.log" start_detached "$log"; then return; fi
  problem "Docker does not start: $(tail -n 1 "$state/log/docker-start.log")" "where:    dockerd, log $log" \
    "$(seen "$log" 6 level=info)" \
    'expected: an answer on its socket within 60 s' "do:       read the log. If this is a container: $container_remedy"
  return 3
}

start_by_systemd() { systemctl start docker && await_docker; }

# dockerd holds none of our descriptors (step left none above 2), nor our folder, session or terminal, and survives us. One that
# is starting already is waited for.
start_detached() {
  local process
  process=$(cat /var/run/docker.pid 2>/dev/null || true)
  if [ -n "$process" ] && [ "$(cat "/proc/$process/comm" 2>/dev/null)" = dockerd ]; then
    await_docker "$process"
    return
  fi
  if [ -e "$1" ]; then mv -f "$1" "$1.old"; fi
  has_cgroups || ! command -v cgroupfs-mount >/dev/null || cgroupfs-mount
  enable_cgroup_nesting || return
  cd / || return
  local PATH=$PATH
  choose_iptables || return
  setsid nohup dockerd ${KAFKACHAOS_DOCKER_DATA:+"--data-root=$KAFKACHAOS_DOCKER_DATA"} </dev/null >"$1" 2>&1 &
  process=$!
  if await_docker $process; then return; fi
  kill "$process" 2>/dev/null || true
  return 1
}

# Some kernels, such as that of Container-Optimized OS, list the rules of nftables and take none, and dockerd ends. It then
# finds the legacy programs first in its PATH. The machine's own choice stays as it is.
choose_iptables() {
  local folder=/var/run/kafkachaos-iptables legacy name
  if takes_rule iptables || ! takes_rule iptables-legacy; then return 0; fi
  legacy=$(command -v iptables-legacy)
  mkdir -p $folder || return
  for name in ip{,6}tables{,-save,-restore}; do ln -sf "$legacy" "$folder/$name" || return; done
  PATH=$folder:$PATH
}

# Docker needs such a rule. This one ends with the network namespace that is made for it.
takes_rule() { unshare --net "$1" -w -t nat -A POSTROUTING -j MASQUERADE; }

# In a container with cgroup v2, the top cgroup has processes, and such a cgroup can't hand controllers to its children.
# Docker's cgroups would become threaded: without memory limits, and without the process lists that the agent reads.
# The real root of a machine is exempt from that rule, and is the only cgroup that has no cgroup.type.
enable_cgroup_nesting() {
  local top=/sys/fs/cgroup deadline=$((SECONDS + 10)) controllers processes process
  [ -e $top/cgroup.type ] || return 0
  controllers=$(sed -E 's/[^ ]+/+&/g' $top/cgroup.controllers)
  if ! mkdir -p $top/init; then
    echo "$top is read-only: the container must be privileged"
    return 1
  fi

  # A process can fork before it is moved, and then its child is moved in the next round.
  while [ $SECONDS -lt $deadline ]; do
    processes=$(cat $top/cgroup.procs)
    for process in $processes; do echo "$process" 2>/dev/null >>$top/init/cgroup.procs || true; done
    if echo "$controllers" 2>/dev/null >$top/cgroup.subtree_control; then return; fi
  done
  echo "$top/cgroup.subtree_control refuses $controllers"
  return 1
}

# await_docker [process]: until it answers; a minute, or the end of that process, end the wait.
await_docker() {
  local deadline=$((SECONDS + 60))
  until docker_answers; do
    if [ -n "${1:-}" ] && ! kill -0 "$1" 2>/dev/null; then
      echo 'dockerd ended'
      return 1
    fi
    if ((SECONDS >= deadline)); then
      echo "no answer within 60 s ($docker_said)"
      return 1
    fi
    sleep 0.2
  done
}
