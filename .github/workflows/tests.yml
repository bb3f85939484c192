name: Tests

on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # The README's first command, without a cache, as a newcomer runs it. It fails unless the xT becomes final.
  first-command:
    strategy:
      fail-fast: false
      matrix:
        system: [macos-15, ubuntu-24.04-arm, ubuntu-24.04]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25 }
      - run: .ci/install-maven
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - run: ./superblock devnet --submit pingpong --exit-after-submit
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: first-command-${{ matrix.system }}
          include-hidden-files: true
          path: |
            target/build.log
            .devnet/**/*.log

  # All but the whole networks, with the official images of Kafka and Postgres and with a coverage report.
  containers:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25, cache: maven }
      - run: .ci/install-maven
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - run: ./mvnw verify -Pacceptance,containers,coverage -Dit.test='*IT,!**/acceptance/**'
      - uses: actions/upload-artifact@v4
        with: { name: coverage, path: tests/coverage/target/site/jacoco-aggregate }
      - if: failure()
        uses: actions/upload-artifact@v4
        with: { name: containers-reports, path: "**/target/*-reports" }

  # The first two tiers. The linters and the upgrade tests need the released commit, and so the whole history.
  acceptance:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with: { fetch-depth: 0 }
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25, cache: maven }
      - run: .ci/install-maven
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - uses: actions/setup-go@v6
        with: { go-version: "1.27", cache: false }
      - uses: actions/setup-python@v6
        with: { python-version-file: .python-version }
      - uses: actions/cache@v4
        with:
          path: |
            ~/.cache/superblock/geth
            ~/.cache/superblock/op-stack
            ~/.cache/superblock/releases
          key: programs-${{ hashFiles('.ci/run', '.ci/released', 'tools/embedded/src/main/resources/**') }}
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with: { name: acceptance-reports, path: "**/target/*-reports" }

  # The third tier runs at night or on request, with one job for each line of .ci/shards.
  shards:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
      - id: list
        run: echo "names=$(awk '!/^#/ { print $1 }' .ci/shards | jq -cRn '[inputs]')" >> "$GITHUB_OUTPUT"

  nightly:
    needs: shards
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.shards.outputs.names) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with: { fetch-depth: 0 }
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25, cache: maven }
      - run: .ci/install-maven
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - uses: actions/setup-go@v6
        with: { go-version: "1.27", cache: false }
      - uses: actions/setup-python@v6
        with: { python-version-file: .python-version }
      - uses: actions/cache@v4
        with:
          path: |
            ~/.cache/superblock/geth
            ~/.cache/superblock/op-stack
            ~/.cache/superblock/releases
          key: nightly-programs-${{ hashFiles('.ci/run', '.ci/released', 'tools/embedded/src/main/resources/**') }}
      - id: kind
        if: matrix.shard == 'install'
        uses: helm/kind-action@v1
        with: { registry: true }
      - if: matrix.shard == 'rest'
        run: rustup default 1.100
      - if: matrix.shard == 'root'
        run: sudo --preserve-env --set-home env "PATH=$PATH" .ci/run nightly root
      - if: matrix.shard != 'root'
        run: .ci/run nightly ${{ matrix.shard }}
        env:
          TEST_REGISTRY: ${{ steps.kind.outputs.LOCAL_REGISTRY }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with: { name: "${{ matrix.shard }}-reports", path: "**/target/*-reports" }

  # The OP tests on the newest release of op-reth. tests/README.md says how to set OP_RETH_IMAGE.
  op-reth:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      IMAGE: ${{ vars.OP_RETH_IMAGE }}
    steps:
      - uses: actions/checkout@v5
        with: { fetch-depth: 0 }
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25, cache: maven }
      - run: .ci/install-maven
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - uses: actions/setup-go@v6
        with: { go-version: "1.27", cache: false }
      - name: Take op-reth out of its newest official image
        shell: bash
        run: |
          : "${IMAGE:?set the repository variable OP_RETH_IMAGE}"
          tag=$(skopeo list-tags "docker://$IMAGE" | jq -r '.Tags[]' | grep -Ex 'v[0-9]+(\.[0-9]+){2}' | sort -V | tail -n 1)
          docker cp "$(docker create "$IMAGE:$tag"):/usr/local/bin/op-reth" "$RUNNER_TEMP/op-reth"
          "$RUNNER_TEMP/op-reth" --version
          echo "OP_RETH=$RUNNER_TEMP/op-reth" >> "$GITHUB_ENV"
      - run: OP_VERIFIER=op-geth ./superblock devnet --client op-stack --submit pingpong --exit-after-submit
      - run: ./mvnw verify -Pacceptance -Dtest=none -Dit.test='%regex[.*(Op[A-Z].*|ClientCheck|Bank)IT.class]'
      - run: ./mvnw verify -Pnightly -Dtest=none -Dit.test='OpStackIT#anXt*+aChain*+anL1Reorg*'
      - if: failure()
        uses: actions/upload-artifact@v4
        with: { name: op-reth-reports, path: "**/target/*-reports" }
