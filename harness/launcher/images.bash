# shellcheck shell=bash
# Gets the images of the default scenario while the tool builds. This only saves time: the tool looks for every image
# itself, and explains what it can't get. Sourced by ../../kafkachaos.

start_default_images() {
  command -v docker >/dev/null || return 0
  rm -f "$state"/log/*-image.notice 2>/dev/null || true
  in_background kafka-image get_image kafka apache/kafka
  in_background zookeeper-image get_image zookeeper zookeeper
}

await_default_images() {
  local start=$SECONDS
  printf 'kafkachaos: looking for the images of Kafka and ZooKeeper ... ' >&2
  await_background_jobs
  echo "$((SECONDS - start)) s" >&2
  tell_failed_pulls
}

# The tool will find the built image, and so it will try no pull whose failure it could explain.
tell_failed_pulls() {
  local notice
  for notice in "$state"/log/*-image.notice; do
    if [ -f "$notice" ]; then say "$(cat "$notice")" && rm -f "$notice"; fi
  done
}

# get_image <kafka or zookeeper> <official repository>: it follows the tool's own order, see ImageSource.
get_image() {
  local kind=$1 mirror=${TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX:-} version official
  version=$(default_version "$kind")
  official=${mirror:+${mirror%/}/}$2:$version
  if has_image "$official"; then return; fi
  if [ -z "$mirror" ]; then
    if has_image "kafkachaos/$kind:$version" || has_image "kafkachaos/apache-$kind:$version"; then return; fi
  fi

  # A pull that is slower is left to the tool, which shows its progress and notices a registry that hangs.
  local code=0 output
  output=$(within 180 docker pull "$official" 2>&1) || code=$?
  echo "$output"
  [ $code = 1 ] || return 0

  if "$KAFKACHAOS_HOME/offline/images/build" "$kind" "$version"; then
    echo "image $official cannot be pulled (${output##*$'\n'}): built kafkachaos/$kind:$version in its place" \
      >"$state/log/$kind-image.notice"
  else
    # Without a distribution, every way that the tool has left needs the base.
    "$KAFKACHAOS_HOME/offline/images/build" base
  fi
}

default_version() {
  sed -n "/^  $1:/,/version:/s/^ *version: *//p" "$KAFKACHAOS_HOME/scenarios/lose-one-zone-of-three.yaml"
}

has_image() { docker image inspect "$1" >/dev/null 2>&1; }
