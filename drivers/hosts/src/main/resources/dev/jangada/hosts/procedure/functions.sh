# shellcheck shell=sh disable=SC2015,SC2086,SC2116 # "A && B || C" means "unless both, C"; lists are split into words.
# What the scripts of all procedures share. The first arguments of each script: VERB RUN USER@MACHINE.
set -eu
PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
LC_ALL=C
export PATH LC_ALL
verb=$1 run=$2 who=$3
shift 3
place=/var/lib/jangada/recovery
state=$place/$run
(umask 077 && mkdir -p "$state")
# A command of a workstation that was switched off may still be running here.
exec 9>"$state/mutex"
flock -w 120 9 || { echo "another command of this procedure is still running" >&2; exit 1; }
dropin=90-jangada-recovery.conf
# The host's own journal, to continue from another workstation. A full disk is no reason to leave a recovery half-way.
note() {
  { echo "{\"time\":\"$(date -u +%FT%TZ)\",\"command\":\"${0%.sh} $verb\",$1}" >>"$state/journal.jsonl"; } 2>/dev/null || :
}
# Writes its input to a file, which is never there in part or empty, also after a power cut. Argument: FILE
save() {
  cat >"$1.new"
  sync "$1.new"
  mv "$1.new" "$1"
}
case $verb in
  is-* | has-* | old-data) ;;
  *)
    # Another machine may have taken the recovery over.
    if [ "$0" != lock.sh ] && [ -e "$place/active" ] && [ "$(cat "$place/active")" != "$run $who" ]; then
      echo "this host is locked by procedure $(cat "$place/active")" >&2
      exit 1
    fi
    note '"event":"begin"'
    trap 'note "\"event\":\"end\",\"exit\":$?"' EXIT
    ;;
esac

# SELinux labels depend on the path, but a file keeps its label when it is renamed. Arguments: those of restorecon.
relabel() {
  ! selinuxenabled 2>/dev/null || restorecon "$@" || :
}
# Creates a directory and its parents, each with the label of its path. A new file only inherits that of its directory.
make_labelled() {
  [ -n "$1" ] && [ ! -d "$1" ] || return 0
  case $1 in */*) make_labelled "${1%/*}" ;; esac
  mkdir -p -- "$1"
  relabel -- "$1"
}

answer() { if "$@"; then echo yes; else echo no; fi; }
is_unit() { systemctl cat "$1" >/dev/null 2>&1; }
is_held() { [ -e "/etc/systemd/system/$1.d/$dropin" ]; }

# Keeps services from starting, also after a reboot.
hold() {
  for unit; do
    mkdir -p "/etc/systemd/system/$unit.d"
    printf '%s\n' "# Written by \"jangada recover\" ($run): $unit must not start before the recovery is finished or aborted." \
      '[Unit]' 'AssertPathExists=!/' | save "/etc/systemd/system/$unit.d/$dropin"
  done
  systemctl daemon-reload
}
release() {
  for unit; do
    rm -f "/etc/systemd/system/$unit.d/$dropin" "/etc/systemd/system/$unit.d/$dropin.new"
    rmdir "/etc/systemd/system/$unit.d" 2>/dev/null || :
  done
  systemctl daemon-reload
}

# A service that waits for its peers may be "activating" for ever.
is_running() { case $(systemctl is-active "$1" || :) in active | activating | reloading) ;; *) return 1 ;; esac; }
# Whether a service has stopped and cannot start by itself.
is_down() { is_held "$1" && ! is_running "$1" && [ "$(systemctl is-active "$1")" != deactivating ]; }

# Notes once in a recovery which services ran before it. Arguments: FILE UNIT...
remember() {
  file=$state/$1
  shift
  [ ! -e "$file" ] || return 0
  for unit; do
    ! is_running "$unit" || echo "$unit"
  done | save "$file"
}
start_remembered() {
  [ -s "$state/$1" ] || return 0
  # One name on each line.
  xargs systemctl start --no-block <"$state/$1"
}

# The process IDs of programs that use the host's network, as static pods of the control plane do; not those in pods of users.
processes() {
  network=$(readlink /proc/1/ns/net)
  for process in /proc/[0-9]*; do
    { read -r name <"$process/comm"; } 2>/dev/null || continue
    for program; do
      # The kernel keeps 15 characters of a name.
      case $program in "$name"*) ;; *) continue ;; esac
      first=$(tr '\0' '\n' <"$process/cmdline" 2>/dev/null | head -n 1)
      [ "${first##*/}" = "$program" ] && [ "$(readlink "$process/ns/net")" = "$network" ] || continue
      echo "${process##*/}"
    done
  done
}
# Ends programs, after some time by force. The runtime may just be starting one, so there must be none three times in a row.
# Arguments: TENTHS_OF_A_SECOND PROGRAM...
end_processes() {
  patience=$1 turn=0 quiet=0
  shift
  while [ $quiet -lt 3 ]; do
    found=$(processes "$@")
    if [ -z "$found" ]; then
      quiet=$((quiet + 1))
    else
      quiet=0
      [ $turn -lt $((patience + 200)) ] || { echo "process $(echo $found) does not end" >&2; exit 1; }
      if [ $turn = 0 ]; then
        kill $found 2>/dev/null || :
      elif [ $turn -ge "$patience" ]; then
        kill -9 $found 2>/dev/null || :
      fi
    fi
    turn=$((turn + 1))
    sleep 0.1
  done
}
