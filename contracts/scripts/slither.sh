#!/usr/bin/env bash
# Analyses the contracts in src with Slither, and fails on any finding. It needs Python 3.15 or newer.
# To dismiss a single finding, write `// slither-disable-next-line <detector>: <reason>` above its line.
set -euo pipefail
cd "$(dirname "$0")/.."

version=0.11.6
venv=${XDG_CACHE_HOME:-$HOME/.cache}/superblock/slither-$version
if [ ! -x "$venv/bin/slither" ]; then
  python3 -m venv "$venv"
  "$venv/bin/pip" install --quiet --disable-pip-version-check "slither-analyzer==$version"
fi

# These detectors report a technique that the contracts use on purpose.
dismissed=(
  assembly          # The mailbox packs its messages by hand, and the bridge returns raw data.
  calls-loop        # A batch is atomic, so one failed call must revert it.
  costly-loop       # `publishAll` stores each superblock of its batch.
  low-level-calls   # Foreign tokens and views may fail or return malformed data.
  reentrancy-events # Calls across rollups nest, and their events report amounts that are known only afterwards.
  solc-version      # Apps import the interfaces with older compilers. package.json pins our own.
  timestamp         # Limits and grace periods last hours, far longer than a block's time can be skewed.
  too-many-digits   # The literal is a storage offset in hexadecimal.
)

forge=(node_modules/@foundry-rs/forge-*/bin)
export PATH=$PWD/${forge[0]}:$PATH FOUNDRY_OUT=target/slither/out FOUNDRY_CACHE_PATH=target/slither/cache
# Slither reads only the syntax trees, so the optimizer would waste time.
FOUNDRY_OPTIMIZER=false forge build src --build-info --force --deny never --quiet
exec "$venv/bin/slither" . --ignore-compile --foundry-out-directory "$FOUNDRY_OUT" --filter-paths node_modules \
  --exclude "$(IFS=,; echo "${dismissed[*]}")" --fail-pedantic
