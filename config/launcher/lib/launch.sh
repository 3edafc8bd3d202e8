# shellcheck shell=sh
# shellcheck disable=SC2154 # the launcher sets $lib
# Sourced by a launcher: finds a Java 25 and becomes it. Asks files and not `java -version`: starting a JVM just to
# learn its version would double the time to start.

is_java_25() {
  [ -x "$1/bin/java" ] && [ -r "$1/release" ] || return 1
  while read -r line; do
    case $line in 'JAVA_VERSION="25'[.\"]*) return 0 ;; esac
  done <"$1/release"
  return 1
}

find_java_25() {
  for java_home in "${JAVA25_HOME:-}" "${JAVA_HOME:-}" /usr/lib/jvm/*25* /opt/java/*25* \
    "${HOME:-}"/.sdkman/candidates/java/25* /Library/Java/JavaVirtualMachines/*25*/Contents/Home \
    "${RRS_TOOLCHAIN_HOME:-${HOME:-}/.cache/rrs-toolchain}/jdk"; do
    is_java_25 "$java_home" && return 0
  done
  unsearched=${PATH:-}:
  while [ -n "$unsearched" ]; do
    path_entry=${unsearched%%:*} unsearched=${unsearched#*:}
    [ -x "${path_entry:-.}/java" ] || continue
    java_home=$(readlink -f "${path_entry:-.}/java") || continue
    java_home=${java_home%/bin/java}
    is_java_25 "$java_home" && return 0
  done
  return 1
}

# A JVM before 25.0.4 takes a cache whose jar has changed, and runs the old classes (JDK-8377932); and one that takes a
# cache from another folder no longer knows where its classes came from (JDK-8376576). So both are asked here.
# The caches of the release archive record their jars below /proc/self/fd/7, and work in any directory that is open there.
find_aot_cache() {
  aot_cache=$lib/$1.aot made_in=
  # shellcheck disable=SC3013 # every sh has had -nt, and POSIX has it since 2024
  [ "$aot_cache" -nt "$lib/$1.jar" ] && read -r made_in <"$aot_cache.folder"
  if [ "$made_in" = /proc/self/fd/7 ] && [ -d /proc/self/fd ] && [ ! -e "$made_in" ]; then
    exec 7<"$lib"
  elif [ "$made_in" != "$lib" ]; then
    aot_cache=
  fi
}

# launch NAME JVM_OPTIONS ARGUMENT...: runs lib/NAME.jar, from its AOT cache where the build made one. Another
# build of Java rejects the cache and runs without it; its messages about that would end up in the program's output.
launch() {
  name=$1 jvm_options=$2
  shift 2
  if ! find_java_25; then
    echo "$name: no Java 25 found: install one (for example temurin-25-jre from adoptium.net) or set JAVA25_HOME" >&2
    exit 1
  fi
  find_aot_cache "$name"
  set -f
  # shellcheck disable=SC2086 # the user's options are separated by spaces
  exec "$java_home/bin/java" "@$lib/jvm.options" ${aot_cache:+"-XX:AOTCache=$aot_cache" "-Xlog:aot*=off,cds*=off"} \
    $jvm_options -jar "$lib/$name.jar" "$@"
}
