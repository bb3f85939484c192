#!/usr/bin/env bash
# Crosses with Foundry's cast. WalletScript describes the environment.
set -euxo pipefail
PATH=$PWD/node_modules/.bin:$PATH

succeeds() {
  local receipt
  receipt=$("$@")
  grep -E '^status +1' <<<"$receipt"
}

fails_with() {
  local printed
  if printed=$("${@:2}" 2>&1); then return 1; fi
  grep -F "$1" <<<"$printed"
}

succeeds cast send "$GOLD" 'approve(address,uint256)' "$BRIDGE" 2ether --rpc-url "$RPC" --private-key "$KEY" --sync
succeeds cast send "$BRIDGE" 'send(uint256,address,uint256,address)' 88888 "$GOLD" 1ether "$ME" \
  --rpc-url "$WALLET_RPC" --private-key "$KEY"
succeeds cast send "$BRIDGE" 'send(uint256,address,uint256,address)' 88888 "$GOLD" 1ether "$ME" \
  --rpc-url "$WALLET_RPC" --private-key "$KEY" --legacy --sync

test "$(cast call "$SILVER" 'symbol()(string)' --rpc-url "$WALLET_RPC")" = '"SILVER"'
for command in call estimate; do
  fails_with "$FAR_REVERT" cast "$command" "$SILVER" 'transfer(address,uint256)' "$ME" 1 --from "$ME" --rpc-url "$WALLET_RPC"
  fails_with "$CLOSED" cast "$command" "$SILVER" 'symbol()' --from "$ME" --rpc-url "$RPC"
done
