#!/bin/sh
# Builds the OP Stack programs that go.mod pins into the given folder, and fetches its contracts for L1.
# It skips existing files. With `nightly` after the folder, it also builds what only the third tier of tests runs.
set -eu
mkdir -p "$1"
target=$(cd "$1" && pwd)
cd "$(dirname "$0")"

# Each output is renamed last, so that an interrupted run leaves no partial result.
build() {
  [ ! -x "$target/$2" ] || return 0
  echo "building $2 ($1)"
  # With a C compiler, op-geth checks signatures with libsecp256k1, as its releases do.
  go build -ldflags='-s -w' -o "$target/$2.$$" "$3"
  mv "$target/$2.$$" "$target/$2"
}

optimism=github.com/ethereum-optimism/optimism
build '1 of 4' op-geth github.com/ethereum/go-ethereum/cmd/geth
build '2 of 4' op-node $optimism/op-node/cmd
build '3 of 4' op-batcher $optimism/op-batcher/cmd
build '4 of 4' op-conductor $optimism/op-conductor/cmd
if [ "${2:-}" = nightly ]; then
  build 'third tier' op-program $optimism/op-program/host/cmd
  build 'third tier' op-supernode $optimism/op-supernode/cmd
fi

if [ ! -d "$target/contracts" ]; then
  draft=$(mktemp -d "$target/contracts.XXXXXX")
  trap 'rm -rf "$draft"' EXIT
  cd "$draft"
  npm pack --loglevel=error @eth-optimism/contracts-bedrock@0.17.3 >/dev/null
  tar -xzf ./*.tgz package/forge-artifacts/SystemConfig.sol package/forge-artifacts/OptimismPortal2.sol
  mv package/forge-artifacts "$target/contracts"
fi
