# `helm test`: asks each URL of READINESS, then sends XT or a demo to the QUEUE and waits until it is committed.
set -eu
ask() { curl --silent --show-error --fail --max-time 20 --retry 40 --retry-delay 3 --retry-connrefused "$@"; }
field() { grep -o "\"$1\":\"[^\"]*" | head -n 1 | cut -d '"' -f 4; }

for url in $READINESS; do
  echo "asking $url"
  ask "$url" >/dev/null
done
[ -n "${QUEUE:-}" ] || { echo "All services are ready. Set test.xt to send an xT too." && exit; }

xt=${XT:-$(ask --request POST "$QUEUE/api/v1/demos/pingpong")}
answer=$(ask ${API_KEY:+--oauth2-bearer "$API_KEY"} -H 'Content-Type: application/json' -d "$xt" "$QUEUE/api/v1/xts")
id=$(echo "$answer" | field xtId)
for _ in $(seq 180); do
  case $(echo "$answer" | field status) in
    COMMITTED | INCLUDED | SETTLED | PUBLISHED | FINALIZED) echo "xT $id is committed" && exit ;;
    QUEUED | STARTED) sleep 1 ;;
    *) break ;;
  esac
  answer=$(ask "$QUEUE/api/v1/xts/$id")
done
echo "xT $id was not committed: $answer"
exit 1
