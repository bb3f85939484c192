#!/usr/bin/env bash
# Follows docs/operators/install.md in a real Docker engine. Build the jars first, and free the compose file's ports.
# RESTART_DOCKER='sudo systemctl restart docker' restarts the engine. Without it only the containers restart.
set -euo pipefail
cd "$(dirname "$0")/../.."
source tests/install/lib.sh

# The name keeps this test away from a network that you have started from the same folder.
export COMPOSE_PROJECT_NAME=superblock-install-test
export COMPOSE_HTTP_TIMEOUT=300
ours=label=com.docker.compose.project=$COMPOSE_PROJECT_NAME
url=http://127.0.0.1:8080
notes=$(mktemp -d)

clean_up() {
  local code=$?
  if [ $code != 0 ]; then
    docker-compose logs --no-color >"$notes.log" 2>&1 && echo "The containers' logs are in $notes.log"
  fi
  docker-compose down --volumes --rmi local --timeout 0 >/dev/null 2>&1 || true
  rm -rf "$notes"
  exit $code
}
trap clean_up EXIT

rpc() {
  request -H 'Content-Type: application/json' -d "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"$2\",\"params\":$3}" "$1"
}

# Prints a field of a block: block URL NUMBER FIELD
block() { rpc "$1" eth_getBlockByNumber "[\"$2\",false]" | jq -er ".result.$3"; }

# A rollup is in sync with the clock once it has caught up after a start.
makes_blocks() {
  local time
  time=$(block "$url/rpc/$1" latest timestamp) && [ $(($(date +%s) - time)) -le 3 ]
}

all_servers_run() {
  prints_nothing comm -23 <(docker-compose config --services | grep -vx contracts | sort) \
    <(docker ps --filter "$ours" --filter status=running --format '{{.Label "com.docker.compose.service"}}' | sort) &&
    prints_nothing docker ps --filter "$ours" --filter health=starting --filter health=unhealthy --format '{{.Names}}'
}

becomes_ready() {
  await 420 request "$url/api/v1/network/readiness"
  await 120 all_servers_run
  await 120 makes_blocks 77777
  await 120 makes_blocks 88888
}

is_final() { request "$url/api/v1/xts/$1" | jq -e '., .status == "FINALIZED"'; }

# The devnet's image signs the demo, so that this machine needs no Java.
new_xt_becomes_final() {
  local id
  docker-compose run --rm --no-deps -T contracts demo pingpong --print --url http://console:8080 >"$notes/xt.json"
  id=$(request -H 'Content-Type: application/json' -d "@$notes/xt.json" "$url/api/v1/xts" | jq -er .xtId)
  await 180 is_final "$id"
  echo "$id" >>"$notes/xts"
  local chain number hash
  for chain in "$url"/rpc/{77777,88888} http://127.0.0.1:18545; do
    # A sequencer reads L1 at its own pace, so it may not know the first final superblock yet.
    await 60 block "$chain" finalized number
    number=$(block "$chain" finalized number)
    hash=$(block "$chain" "$number" hash)
    echo "$chain $number $hash" >>"$notes/blocks"
  done
}

history_is_kept() {
  local id chain number hash
  while read -r id; do
    is_final "$id"
  done <"$notes/xts"
  while read -r chain number hash; do
    [ "$(block "$chain" "$number" hash)" = "$hash" ] || fail "$chain has lost block $number"
  done <"$notes/blocks"
}

relayer_serves_both_rollups() { request "$url/api/v1/relayer" | jq -e '., .chains == [77777, 88888]'; }

# Prints the volumes that the containers use and that docker-compose would not find again.
unnamed_volumes() {
  docker ps --all --quiet --filter "$ours" | xargs docker inspect |
    jq -r --arg ours "${COMPOSE_PROJECT_NAME}_" \
      '.[] | .Name + " " + (.Mounts[] | select(.Type == "volume" and (.Name | startswith($ours) | not)).Destination)'
}

# Prints the servers that Docker would not start after its own restart.
forgotten_servers() {
  docker ps --quiet --filter "$ours" | xargs docker inspect |
    jq -r '.[] | select(.HostConfig.RestartPolicy.Name != "unless-stopped").Name'
}

# A restart of Docker stops and starts all containers at once, whatever they depend on.
restart_containers() {
  local running
  running=$(docker ps --quiet --filter "$ours")
  xargs -n 1 -P 0 docker stop <<<"$running"
  xargs -n 1 -P 0 docker start <<<"$running"
}

leftovers() {
  docker ps --all --quiet --filter "$ours" && docker volume ls --quiet --filter "$ours" &&
    docker network ls --quiet --filter "$ours"
}

continues() {
  step "the network is ready again" becomes_ready
  step "the earlier xTs and blocks are still there" history_is_kept
  step "a new xT becomes final" new_xt_becomes_final
}

step "docker-compose up --build --detach" docker-compose up --build --detach
step "the network is ready" becomes_ready
step "an xT through the one address becomes final" new_xt_becomes_final
step "the relayer responds at the one address" await 60 relayer_serves_both_rollups
step "every volume has a name" prints_nothing unnamed_volumes
step "every server is set to start with Docker" prints_nothing forgotten_servers

if [ -n "${RESTART_DOCKER:-}" ]; then
  step "Docker restarts" bash -c "$RESTART_DOCKER"
else
  step "all containers stop and start at once" restart_containers
fi
continues

step "docker-compose down" docker-compose down
step "docker-compose up --detach" docker-compose up --detach
continues

step "docker-compose down --volumes" docker-compose down --volumes
step "no container, volume or network is left" prints_nothing leftovers
