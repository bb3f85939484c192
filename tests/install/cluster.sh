#!/usr/bin/env bash
# Installs a network as docs/operators/install.md says, disturbs it, upgrades it and removes it.
# It uses the cluster of KUBECONFIG, which needs a default storage class, and makes two namespaces of its own there.
set -euo pipefail
[ $# = 1 ] || { echo "Usage: [SKIP_MAVEN=1] tests/install/cluster.sh REGISTRY" >&2 && exit 2; }
cd "$(dirname "$0")/../.."
source tests/install/lib.sh

registry=$1
version=$(sed -n 's/^appVersion: //p' helm/superblock/Chart.yaml)
namespace=superblock-test-$RANDOM
given=$namespace-given
work=$(mktemp -d)
net=$work/net
rollups=(901 902)
l1=http://127.0.0.1:28545
export SUPERBLOCK_URL=http://127.0.0.1:28080

jq -n '{legs: [901, 902] | map({chainId: ., calls: [{to: ("0x" + "aa" * 20), value: "1"}]})}' >"$work/calls.json"

# The handbook's commands use the current namespace, so they get a copy of the configuration that names ours.
kubectl config view --minify --flatten >"$work/kubeconfig"
export KUBECONFIG=$work/kubeconfig
kubectl config set-context --current --namespace "$namespace" >/dev/null

finish() {
  local code=$?
  touch "$work/stop-sending"
  rm -f "$work/forwarding"
  pkill -f "port-forward --namespace $namespace" || true
  if [ $code != 0 ]; then
    kubectl get pods,jobs || true
    echo "The namespaces $namespace and $given and the folder $work stay, so that you can look for the cause."
  else
    rm -rf "$work"
  fi
}
trap finish EXIT

# kubectl forwards to one pod, and ends with it.
forward() {
  touch "$work/forwarding"
  while [ -e "$work/forwarding" ]; do
    kubectl port-forward --namespace "$@" || sleep 1
  done >/dev/null 2>&1 &
}

rpc() {
  jq -n --arg method "$2" --argjson params "${3:-[]}" '{jsonrpc: "2.0", id: 1, $method, $params}' |
    request --json @- "$1" | jq -er .result
}

release() {
  helm upgrade --install superblock helm/superblock -f "$net/values.yaml" -f tests/install/small.yaml \
    --wait --timeout 15m "$@"
}

start_given() {
  kubectl create namespace "$given"
  sed "s|: DEVNET_IMAGE|: $registry/superblock-devnet:$version|" tests/install/given.yaml |
    kubectl apply -n "$given" -f -
  kubectl wait -n "$given" pod/given --for condition=Ready --timeout 10m
  kubectl exec -n "$given" given -c kafka -- /opt/kafka/bin/kafka-configs.sh --bootstrap-server 127.0.0.1:9092 \
    --alter --entity-type users --entity-name admin --add-config 'SCRAM-SHA-512=[password=public]'
  cat >"$work/admin.properties" <<END
security.protocol=SASL_PLAINTEXT
sasl.mechanism=SCRAM-SHA-512
sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="admin" password="public";
END
  # The pods reach L1 by another address than this machine does.
  mkdir -p "$net/secret"
  printf %s "http://given.$given:8545" >"$net/secret/l1-url"
}

plan() {
  await 60 rpc $l1 eth_chainId
  ! ./superblock network init "$net" --name example --l1 $l1 --images "$registry" \
    --kafka "given.$given:9093" --kafka-config "$work/admin.properties" --kafka-brokers 1 \
    --postgres "postgresql://postgres:public@given.$given.svc:5432/postgres" --rollup 901 --rollup 902 >"$work/plan" ||
    fail "init must stop while the owner has no money"
  [ "$(rpc $l1 eth_getTransactionCount "[\"$(owner)\", \"pending\"]")" = 0x0 ]
}

owner() {
  grep '^funds' "$work/plan" | grep -oE '0x[0-9a-fA-F]{40}'
}

fund_owner() {
  local two_ether hash
  two_ether=$(rpc $l1 eth_accounts | jq --arg to "$(owner)" '[{from: .[0], $to, value: "0x1bc16d674ec80000"}]')
  hash=$(rpc $l1 eth_sendTransaction "$two_ether")
  await 30 is_mined "$hash"
}

is_mined() {
  rpc $l1 eth_getTransactionReceipt "[\"$1\"]" | jq -e '.status == "0x1"'
}

# Succeeds if a command fails and says a given text: refused TEXT COMMAND...
refused() {
  local output
  ! output=$("${@:2}" 2>&1) || fail "'${*:2}' must fail"
  grep -F -- "$1" <<<"$output" || fail "'${*:2}' does not say '$1': $output"
}

# The calls are plain payments, which do not use the mailbox.
xt_submit() {
  local mailbox
  mailbox=$(awk -F '"' '/mailbox:/ { print $4; exit }' "$net/values.yaml")
  ./superblock xt submit "$@" --mailbox "$mailbox" --allow-unsafe-alone \
    --key-file "$net/secret/test.key" --api-key-file "$net/operator.key"
}

send_xt() {
  xt_submit "$work/calls.json"
}

# A pod asks through the console's Service, as an ingress would, and logs the status of each response.
# It also submits one xT again and again, as a wallet does that has missed the response.
start_traffic() {
  local xt
  xt=$(jq '.deadline = (now + 3300 | floor)' "$work/calls.json" | xt_submit --print)
  kubectl run reader --image curlimages/curl:8.11.1 --restart Never --command -- sh -c '
    trap exit TERM
    ask() {
      curl -s -o /dev/null --max-time 30 -w "%{http_code} $(date +%T) %{method} %{url} %{errormsg}\n" "$@"
      sleep 0.2
    }
    api=http://superblock-console:8080/api/v1
    while :; do
      ask --json "$1" --oauth2-bearer "$2" $api/xts
      for path in slots/current rollups xts?limit=1 superblocks?limit=1 chains/901/blocks?limit=1; do
        ask "$api/$path"
      done
    done' reader "$xt" "$(cat "$net/secret/test-api-key")"
  kubectl wait pod/reader --for condition=Ready --timeout 5m
}

no_request_failed() {
  kubectl logs reader >"$work/responses"
  [ -s "$work/responses" ] || fail "the reader has not asked"
  ! grep -v '^20[02] ' "$work/responses" || fail "requests failed"
}

# An xT may be refused while one of its sequencers restarts, so only the commits count.
keep_sending() {
  until [ -e "$work/stop-sending" ]; do
    if send_xt >/dev/null 2>&1; then echo >>"$work/sent"; else sleep 5; fi
  done
}

leader() {
  request "$SUPERBLOCK_URL/api/v1/slots/current" | jq -er '.leader | sub(".*/"; "")'
}

leader_is_not() {
  local now
  now=$(leader) && [ "$now" != "$1" ]
}

delete_leader() {
  local old
  old=$(leader)
  kubectl delete pod "$old"
  await 60 leader_is_not "$old"
  kubectl rollout status deployment/superblock-slot-service --timeout 10m
  send_xt
}

# Notes the time of each look at a rollup's geth, and its height. The blocks' timestamps would hide a pause, because a
# sequencer makes up for the blocks that it has missed.
watch_blocks() {
  local response
  forward "$namespace" "svc/superblock-geth-$1" "28$1:8545"
  while [ -e "$work/forwarding" ]; do
    response=$(request --json '{"jsonrpc":"2.0","id":1,"method":"eth_blockNumber"}' "http://127.0.0.1:28$1") &&
      echo "$SECONDS $response" >>"$work/heights-$1"
    sleep 0.4
  done 2>/dev/null &
}

forget_pauses() {
  for chain in "${rollups[@]}"; do
    : >"$work/heights-$chain"
    await 60 test -s "$work/heights-$chain"
  done
}

# Prints the most seconds without a new block of a rollup, from forget_pauses until now.
longest_pause() {
  echo "$SECONDS now" | cat "$work/heights-$1" - |
    awk '$2 != height { if (NR > 1 && $1 - since > most) most = $1 - since; height = $2; since = $1 }
      END { print most + 0 }'
}

# Prints the seconds from the moment when Kubernetes stopped a rollup's sequencer until the new one was ready.
restart_time() {
  local pod=superblock-sequencer-$1-0 stopped ready
  stopped=$(kubectl get events --field-selector "involvedObject.name=$pod,reason=Killing" -o json |
    jq -e '[.items[].lastTimestamp | fromdate] | max')
  ready=$(kubectl get pod "$pod" -o json |
    jq -e '.status.conditions[] | select(.type == "Ready").lastTransitionTime | fromdate')
  echo $((ready - stopped))
}

upgrade() {
  SKIP_MAVEN=1 deploy/images.sh "$registry" "$version-next"
  forget_pauses
  keep_sending &
  await 180 test -s "$work/sent"
  : >"$work/sent"
  local next=(--set "defaults.image.tag=$version-next")
  release "${next[@]}" --set services.sequencer.hold=true
  kubectl get pod superblock-sequencer-90{1,2}-0 -o json |
    jq -e 'all(.items[].spec.containers[].image; endswith("-next") | not)'
  release "${next[@]}" --set services.sequencer-902.hold=true
  release "${next[@]}"
  touch "$work/stop-sending"
  wait
  await 120 request "$SUPERBLOCK_URL/api/v1/slots/current"
  send_xt
  for chain in "${rollups[@]}"; do
    pause=$(longest_pause "$chain")
    restart=$(restart_time "$chain")
    echo "rollup $chain paused for $pause s, and its sequencer's restart took $restart s" | tee -a "$work/notes"
    # Each of the four times is cut to whole seconds, and a block comes every second.
    ((pause <= restart + 3)) || fail "the rollup paused for longer"
  done
}

# Helm does not wait for the last upgrade's old pods to end, so they are left out.
pods() {
  kubectl get pods -l app.kubernetes.io/instance=superblock -o json |
    jq -c '[.items[] | select(.metadata.ownerReferences[0].kind | IN("ReplicaSet", "StatefulSet"))
      | select(.metadata.deletionTimestamp | not) | [.metadata.uid, .status.containerStatuses[].restartCount]] | sort'
}

upgrade_to_wrong_tag() {
  local before
  before=$(pods)
  forget_pauses
  refused pre-upgrade release --set defaults.image.tag=wrong,checks.imagePullSeconds=30
  [ "$(pods)" = "$before" ] || fail "a pod was replaced or has restarted"
  for chain in "${rollups[@]}"; do
    pause=$(longest_pause "$chain")
    # A block comes every second, and the looks are cut to whole seconds.
    ((pause <= 2)) || fail "rollup $chain paused for $pause s"
  done
  helm rollback superblock "$(helm history superblock -o json | jq '.[] | select(.status == "deployed").revision')"
  [ "$(pods)" = "$before" ] || fail "the rollback has replaced a pod"
  send_xt
}

leftovers() {
  local kinds
  kinds=$(kubectl api-resources --namespaced --verbs list -o name | grep -v '^events' | paste -sd ,)
  kubectl get "$kinds" -o name 2>/dev/null |
    sed '/^serviceaccount\/default$/d; /^configmap\/kube-root-ca.crt$/d'
}

uninstall() {
  kubectl delete pod reader
  helm uninstall superblock --wait
  kubectl delete jobs,pods,pvc -l app.kubernetes.io/instance=superblock
  kubectl delete -f "$net/secret.yaml"
  await 120 prints_nothing leftovers
  kubectl delete namespace "$namespace" "$given"
}

# Runs the README's block of Helm commands, which builds the images and installs the devnet in one pod.
readme_trial() {
  kubectl create namespace "$namespace"
  sed -n '/^deploy\/images.sh/,/^```/p' README.md | sed "\$d; s|localhost:5001|$registry|" >"$work/readme.sh"
  grep 'helm install' "$work/readme.sh"
  bash -e "$work/readme.sh"
  helm uninstall superblock --wait
  kubectl delete jobs,pods,pvc -l app.kubernetes.io/instance=superblock
}

step "1 build and push the images, and run the README's trial" readme_trial
step "  start Kafka, Postgres and L1" start_given
forward "$given" pod/given 28545:8545
step "2 network init shows its plan, and sends nothing" plan
step "3 fund the owner" fund_owner
step "4 network init deploys" ./superblock network init "$net" --yes
step "  an install without the Secret lists what is missing" refused slot-service.key release
step "5 apply the Secret" kubectl apply --server-side -f "$net/secret.yaml"
step "6 helm install" release
forward "$namespace" svc/superblock-console 28080:8080
step "7 reach the console" await 60 request "$SUPERBLOCK_URL/api/v1/slots/current"
step "  doctor says that no rollup is registered" refused 'has no active rollup' ./superblock doctor
step "8 join two rollups" ./superblock rollup join --network "$net" --ether-per-hour 100
step "9 helm test: an xT is final" helm test superblock --logs --timeout 10m
step "  send an xT" send_xt
step "  start traffic" start_traffic
for chain in "${rollups[@]}"; do watch_blocks "$chain"; done
step "  delete the leader's pod" delete_leader
step "  upgrade under traffic" upgrade
cat "$work/notes"
step "  an upgrade to a wrong tag fails, and no rollup pauses" upgrade_to_wrong_tag
step "  no request has failed" no_request_failed
echo "$(wc -l <"$work/responses") requests were served, and $(wc -l <"$work/sent") xTs committed during the upgrade"
step "  uninstall, and nothing is left" uninstall
