# shellcheck shell=bash
# Sourced by the scripts in this directory, which must work with the bash 3.2 of macOS.
here=$(cd "$(dirname "$0")" && pwd)
cache=${RRS_TOOLCHAIN_HOME:-$HOME/.cache/rrs-toolchain}
PATH=$cache/bin:$PATH

log() { echo "toolchain: $*" >&2; }

fail() {
  log "$@"
  exit 1
}

[[ $cache == /* ]] || fail "RRS_TOOLCHAIN_HOME: expected an absolute path, got '$cache'"

# Whether Maven reports a version before 3.10, the minimum in pom.xml. It reports none on a machine without a JDK.
is_maven_too_old() {
  local version too_old='Apache Maven ([0-2]|3\.[0-9])\.'
  # In the checkout, an old Maven would fail on the options in .mvn/maven.config.
  version=$(cd / && JAVA_HOME=$("$here/../jdk25") mvn --batch-mode --version </dev/null)
  [[ $version =~ $too_old ]]
}

# is_present TOOL: any other name than these is that of a program.
is_present() {
  hash -r
  case $1 in
    jdk) "$here/../jdk25" ;;
    maven) type -P mvn && ! is_maven_too_old ;;
    python) python3 -c 'import sys; sys.exit(sys.version_info < (3, 15))' ;;
    venv) python3 -c 'import ensurepip, venv' ;;
    redis) type -P redis-server && type -P redis-cli ;;
    *) type -P "$1" ;;
  esac >/dev/null 2>&1
}

# absent TOOL...: prints the missing tools on one line.
absent() {
  local tool names=''
  for tool; do is_present "$tool" || names="$names $tool"; done
  echo "${names# }"
}
