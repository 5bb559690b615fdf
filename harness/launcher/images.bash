# shellcheck shell=bash
# Gets the images of the default scenario while the tool builds. This only saves time: the tool looks for every image
# itself, and explains what it can't get. Sourced by ../../kafkachaos.

start_default_images() {
  command -v docker >/dev/null || return 0
  in_background kafka-image get_image kafka apache/kafka
  in_background zookeeper-image get_image zookeeper zookeeper
}

await_default_images() {
  local start=$SECONDS
  printf 'kafkachaos: looking for the images of Kafka and ZooKeeper ... ' >&2
  await_background_jobs
  echo "$((SECONDS - start)) s" >&2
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
  local code=0
  within 180 docker pull "$official" || code=$?
  [ $code = 1 ] || return 0

  # Without a distribution, every way that the tool has left needs the base.
  "$KAFKACHAOS_HOME/offline/images/build" "$kind" "$version" || "$KAFKACHAOS_HOME/offline/images/build" base
}

default_version() {
  sed -n "/^  $1:/,/version:/s/^ *version: *//p" "$KAFKACHAOS_HOME/scenarios/lose-one-zone-of-three.yaml"
}

has_image() { docker image inspect "$1" >/dev/null 2>&1; }
