#!/bin/sh
# Builds the OP Stack programs that go.mod pins into the given folder, and skips those that are there.
set -eu
mkdir -p "$1"
target=$(cd "$1" && pwd)
cd "$(dirname "$0")"

build() {
  [ ! -x "$target/$2" ] || return 0
  echo "building $2 ($1 of 4)"
  # With a C compiler, op-geth checks signatures with libsecp256k1, as its releases do.
  # The program gets its name last, so that an interrupted build leaves none.
  go build -ldflags='-s -w' -o "$target/$2.$$" "$3"
  mv "$target/$2.$$" "$target/$2"
}

build 1 op-geth github.com/ethereum/go-ethereum/cmd/geth
build 2 op-node github.com/ethereum-optimism/optimism/op-node/cmd
build 3 op-batcher github.com/ethereum-optimism/optimism/op-batcher/cmd
build 4 op-conductor github.com/ethereum-optimism/optimism/op-conductor/cmd
