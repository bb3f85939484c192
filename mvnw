#!/usr/bin/env bash
# Runs the Maven on your PATH with a JDK 25, whatever your default Java is.
# './mvnw verify' also says at its end which tests it left out.
set -euo pipefail
cd "$(dirname "$0")"
source .mvn/java.sh

has() { command -v "$1" >/dev/null; }
left_out() { echo "superblock: left out $*"; }

has mvn || fail "found no 'mvn' on the PATH. Install Apache Maven 3.8.7 or newer."
has npm || fail "found no 'npm' on the PATH. Install Node.js 20 or newer."
find_java
# The optimizing compiler would cost a build more time than it saves.
export MAVEN_OPTS="${JVM_FLAGS[*]} -XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}"
maven=(mvn --no-transfer-progress --batch-mode)
[[ " $* " == *' verify '* ]] || exec "${maven[@]}" "$@"

# Two modules run at a time, because tests spend much of their time waiting.
code=0
"${maven[@]}" "$@" --threads 2 --fail-at-end || code=$?

has promtool || left_out "the tests of the alert rules. They need promtool (Debian: prometheus)."
has docker-compose || left_out "a check of docker-compose.yml. It needs docker-compose."
has chromium || has chromium-browser || has google-chrome || left_out "the browser tests. They need chromium."
[ -n "${GETH:-}" ] || has geth || left_out "the tests on geth. CONTRIBUTING.md says how to install it."
python3 -c 'import web3' 2>/dev/null || left_out "the test with web3.py. It needs 'pip install web3'."
! grep -qs 'no filesystem of limited size' ./*/target/surefire-reports/TEST-*.xml ||
  left_out "the tests on a full disk. They need the right to mount (CAP_SYS_ADMIN)."
[[ $* == *-Drows=all* ]] || left_out "the long crash tests. CONTRIBUTING.md has their command."
exit "$code"
