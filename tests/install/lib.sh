# The install tests share these functions. They need bash, curl and jq.

# Prints one line for a step, and shows the command's output only if it fails: step DESCRIPTION COMMAND...
# The command runs in a subshell that ends at its first error, so it cannot set the caller's variables.
step() {
  local description=$1 began=$SECONDS log code
  shift
  log=$(mktemp)
  # Bash ignores `set -e` in a command that is part of a condition, so the exit code is read afterwards.
  set +e
  (set -e; "$@") >"$log" 2>&1
  code=$?
  set -e
  if [ $code = 0 ]; then
    printf 'ok     %4d s  %s\n' $((SECONDS - began)) "$description"
  else
    printf 'FAILED %4d s  %s\n' $((SECONDS - began)) "$description"
    tail -n 60 "$log"
  fi
  rm -f "$log"
  return $code
}

# Ends the step, or the script, with a reason.
fail() {
  echo "$*" >&2
  exit 1
}

# Repeats a command until it succeeds, and fails with its last output at the limit: await SECONDS COMMAND...
# Only the command's exit code counts, so a function must join its checks with &&.
await() {
  local limit=$1 deadline=$((SECONDS + $1)) output
  shift
  until output=$("$@" 2>&1); do
    [ $SECONDS -lt $deadline ] || fail "'$*' did not succeed within $limit s: $output"
    sleep 1
  done
}

# Prints the body of an HTTP response, and fails on an error status: request [CURL OPTION...] URL
request() {
  curl --silent --show-error --fail-with-body --max-time 30 "$@"
}

# Fails if a command prints anything, such as a list of what is left behind: prints_nothing COMMAND...
prints_nothing() {
  local output
  output=$("$@") || return
  [ -z "$output" ] || { echo "'$*' printed: $output" >&2 && return 1; }
}
