# shellcheck shell=sh
# Finds the tools of the build, takes missing ones from conda-forge, or says how to install them. Read by ./mvnw, ./jangada,
# .mvn/find-jdk and lab/parts. Plain sh with few other programs, so that a minimal system gets as far as the message.

maven_version=3.10.3
# What the Maven plugin needs that fetches that version.
lowest_maven=3.6.3
build_cache=${XDG_CACHE_HOME:-$HOME/.cache}/jangada-build
# Tests put another system's /etc, /usr and /opt below this directory.
sysroot=${JANGADA_BUILD_SYSROOT:-}

# Prints the first argument, or the second for a user who reads Portuguese.
translated() {
  case ${LC_ALL:-${LC_MESSAGES:-${LANG:-}}} in
    pt*) printf '%s\n' "$2" ;;
    *) printf '%s\n' "$1" ;;
  esac
}

say() {
  translated "jangada: $1" "jangada: $2" >&2
}

has() {
  command -v "$1" >/dev/null 2>&1
}

# Whether the version $1 is $2 or newer.
at_least() {
  [ "$(printf '%s\n' "$1" "$2" | sort -t. -k1,1n -k2,2n -k3,3n | head -n 1)" = "$2" ]
}

require_linux() {
  case $(uname -s) in
    Linux) return ;;
    MINGW* | MSYS* | CYGWIN*) say "Jangada builds and runs only on Linux: on Windows, run this command in WSL." \
      "o Jangada só compila e roda em Linux: no Windows, execute este comando no WSL." ;;
    *) say "Jangada builds and runs only on Linux: run this command in a Linux virtual machine or container." \
      "o Jangada só compila e roda em Linux: execute este comando em uma máquina virtual ou um contêiner Linux." ;;
  esac
  exit 1
}

# After "conda init", the client is a shell function, and only a variable names the program.
conda_client() {
  for client in micromamba "${MAMBA_EXE:-}" mamba conda "${CONDA_EXE:-}"; do
    if [ -n "$client" ] && command -v "$client"; then return; fi
  done
  return 1
}

# conda_create DIRECTORY PACKAGE...   The client checks the packages against the list of the channel.
conda_create() (
  directory=$1
  shift
  rm -rf "$directory"
  "$(conda_client)" create -y -q -p "$directory" --override-channels -c conda-forge "$@" </dev/null >&2 8>&- 9>&-
)

# from_conda NAME PACKAGE...   Prints the directory of an environment in the cache, which is created once. Fails without a client.
from_conda() (
  directory=$build_cache/$1
  shift
  if [ ! -e "$directory/.complete" ]; then
    conda_client >/dev/null || exit 1
    mkdir -p "$build_cache"
    exec 8>"$directory.lock"
    ! has flock || flock 8
  fi
  if [ ! -e "$directory/.complete" ]; then
    say "fetching $1 from conda-forge into $build_cache (once)" "baixando $1 do conda-forge para $build_cache (uma única vez)"
    # An environment contains its own path, so it cannot be created elsewhere and moved.
    conda_create "$directory" "$@" || {
      say "$1 could not be fetched; the lines above say why." "não foi possível baixar $1; as linhas acima dizem por quê."
      exit 1
    }
    : >"$directory/.complete"
  fi
  echo "$directory"
)

find_jdk() (
  javac=$(command -v javac) && javac=$(readlink -f "$javac")
  for home in "${JAVA_HOME:-}" "${javac%/bin/javac}" "$sysroot"/usr/lib/jvm/* "$sysroot"/usr/lib64/jvm/* "$sysroot"/opt/*jdk* \
    "$sysroot"/opt/java/* "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/*; do
    if [ -x "$home/bin/javac" ] && grep -qs '^JAVA_VERSION="25[."]' "$home/release"; then
      echo "$home"
      exit
    fi
  done
  environment=$(from_conda openjdk-25 openjdk=25) && echo "$environment/lib/jvm"
)

# Prints the pinned Maven, or an installed one that can fetch it. Only with JAVA_HOME is its version known.
find_maven() (
  pinned=$build_cache/apache-maven-$maven_version/bin/mvn
  if [ -x "$pinned" ]; then
    echo "$pinned"
  elif [ ! -e "$build_cache/maven/.complete" ] && has mvn && { [ -z "${JAVA_HOME:-}" ] ||
    at_least "$(cd / && mvn -v 2>/dev/null | sed -n 's/.*Apache Maven \([0-9][0-9.]*\).*/\1/p')" "$lowest_maven"; }; then
    command -v mvn
  else
    # Its only dependency is a JDK. conda-forge may not have the pinned version yet.
    environment=$(from_conda maven maven=3 --no-deps) && echo "$environment/bin/mvn"
  fi
)

# Prints the command that installs the arguments on this distribution: "jdk", and packages that have the same name everywhere.
install_command() (
  ID='' ID_LIKE='' VERSION_ID='' sudo='sudo ' before=''
  # shellcheck source=/dev/null
  [ ! -r "$sysroot/etc/os-release" ] || . "$sysroot/etc/os-release"
  [ "$(id -u)" != 0 ] || sudo=''
  case " $ID $ID_LIKE " in
    *" ubuntu "* | *" debian "*)
      install="${sudo}apt-get update && ${sudo}apt-get install -y" jdk=openjdk-25-jdk-headless
      # These have no JDK 25. Debian's extrepo adds the repository of a vendor, with a key that Debian has signed.
      case $ID-$VERSION_ID-$1 in
        debian-1[12]-jdk) before="$install extrepo && ${sudo}extrepo enable zulu-openjdk && " jdk=zulu25-jdk-headless ;;
      esac
      ;;
    *" amzn "*) install="${sudo}dnf install -y" jdk='java-25-amazon-corretto-devel java-25-amazon-corretto-jmods' ;;
    *" fedora "* | *" rhel "*) install="${sudo}dnf install -y" jdk='java-25-openjdk-devel java-25-openjdk-jmods' ;;
    *" suse "*) install="${sudo}zypper install -y" jdk='java-25-openjdk-devel java-25-openjdk-jmods' ;;
    *" arch "*) install="${sudo}pacman -Syu --needed" jdk=jdk25-openjdk ;;
    *" alpine "*) install="${sudo}apk add" jdk='openjdk25-jdk openjdk25-jmods' ;;
    *) exit 1 ;;
  esac
  if [ "$1" = jdk ]; then
    shift
    set -- "$jdk" "$@"
  fi
  echo "$before$install $*"
)

# Sets JAVA_HOME and maven, or ends the script with one message about everything that is missing.
require_tools() {
  require_linux
  missing='' packages=''
  JAVA_HOME=$(find_jdk) || lacks "JDK 25" jdk
  export JAVA_HOME
  maven=$(find_maven) || lacks "Maven $lowest_maven+" maven
  has bash || lacks bash bash
  has find || lacks find findutils
  has awk || lacks awk gawk
  # BusyBox's programs lack options that the build uses.
  cp --version >/dev/null 2>&1 || lacks "GNU coreutils" coreutils
  [ -n "$missing" ] || return 0
  # shellcheck disable=SC2086 # one word for each package
  if command=$(install_command $packages); then
    say "the build needs $missing. Run this command, then try again:" "a compilação precisa de $missing. Execute este comando e tente de novo:"
    echo "  $command" >&2
  else
    say "the build needs $missing. Install that with your package manager, then try again." \
      "a compilação precisa de $missing. Instale isso com o gerenciador de pacotes e tente de novo."
  fi
  case $packages in
    *jdk* | *maven*) conda_client >/dev/null || translated \
      "Without root, install micromamba, mamba or conda instead: the JDK and Maven then come from conda-forge." \
      "Sem root, instale o micromamba, o mamba ou o conda: o JDK e o Maven passam a vir do conda-forge." >&2 ;;
  esac
  exit 1
}

lacks() {
  missing=${missing:+$missing, }$1 packages="$packages $2"
}

# Replaces an installed Maven in $maven with the pinned one, which it fetches by its coordinates.
pin_maven() {
  case $maven in "$build_cache"/apache-maven-*) return ;; esac
  say "fetching Maven $maven_version (once)" "baixando o Maven $maven_version (uma única vez)"
  mkdir -p "$build_cache"
  pinned=apache-maven-$maven_version
  (
    fresh=$(mktemp -d "$build_cache/$pinned.XXXXXX") || exit 1
    trap 'rm -rf "$fresh"' EXIT
    trap 'exit 130' INT TERM
    # Run outside the project: its .mvn settings are for the pinned Maven.
    cd "$fresh" || exit 1
    MAVEN_OPTS="${MAVEN_OPTS:-} --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED" "$maven" -B -q \
      org.apache.maven.plugins:maven-dependency-plugin:3.11.0:unpack -Dartifact="org.apache.maven:apache-maven:$maven_version:zip:bin" \
      -DoutputDirectory="$fresh" >log 2>&1 || { cat log >&2; exit 1; }
    chmod +x "$pinned/bin/mvn"
    # Two builds at once may both have fetched it: the first one to get here wins.
    mv -T "$pinned" "$build_cache/$pinned" 2>/dev/null || [ -x "$build_cache/$pinned/bin/mvn" ]
  ) || {
    say "Maven $maven_version could not be fetched; the lines above say why." "não foi possível baixar o Maven $maven_version; as linhas acima dizem por quê."
    exit 1
  }
  maven=$build_cache/$pinned/bin/mvn
}
