# shellcheck shell=sh disable=SC2154 # functions.sh comes first, and sets the shared variables.
# Puts new data in the place of a member's old data, which is only renamed. Everything is renamed beside its place, because that may be on a
# disk of its own. Arguments: DATA_DIRECTORY LOG_DIRECTORY UNIT. The second is empty if the log is in the first, the third if kubelet runs etcd.
data=$1 member=$1/member log=$2 unit=$3
mark=.jangada-recovery-$run
# The etcd for events uses this script under another name, and has its own files in $state.
case $0 in events-*) prefix=events- ;; *) prefix= ;; esac
aside=$state/${prefix}aside
# Does something with the log, if it has a directory of its own, and then with the member.
each() {
  [ -z "$log" ] || "$@" "$log"
  "$@" "$member"
}
# etcd warns of files in its log that it does not know, but not of ".tmp".
is_new() { [ -e "$1/$mark" ] || [ -e "$1/$mark.tmp" ]; }
is_replaced() { is_new "$member"; }
is_sent() { [ -d "$member.ready-$run" ] || is_replaced; }
free_name() {
  name=$1 number=2
  while [ -e "$name" ]; do
    name=$1-$number
    number=$((number + 1))
  done
  echo "$name"
}
# A new disk has no directory, or an empty one that belongs to root, but etcd may run as another user.
make_place() {
  umask 077
  make_labelled "$data"
  [ -n "$unit" ] && [ ! -e "$member" ] || return 0
  user=$(systemctl show -p User "$unit" | sed 's/^User=//')
  [ -z "$user" ] || chown "$user" "$data"
}
require_unused() {
  [ ! -f "$member/snap/db" ] || flock -s -n "$member/snap/db" true || { echo "etcd uses $data" >&2; exit 1; }
}
# Copies that were never used.
remove_unused() { rm -rf "$1.new-$run" "$1.ready-$run"; }
set_aside() { [ ! -e "$1" ] || mv -T "$1" "$(free_name "$1.before-recovery-$run")"; }
finish() {
  chown -R --reference="$data" "$1.new-$run"
  find "$1.new-$run" -type d -exec sync {} +
  mv -T "$1.new-$run" "$1.ready-$run"
}
replace() {
  ! is_new "$1" || return 0
  [ -d "$1.ready-$run" ] || { echo "$1.ready-$run is missing" >&2; exit 1; }
  set_aside "$1"
  mv -T "$1.ready-$run" "$1"
}
# What a member got after it had joined again has no mark.
take_out() {
  { is_new "$1" || [ -e "$aside" ]; } && [ -e "$1" ] || return 0
  require_unused
  mv -T "$1" "$(free_name "$1.aborted-$run")"
}
put_back() { [ -e "$1" ] || [ ! -e "$1.before-recovery-$run" ] || mv -T "$1.before-recovery-$run" "$1"; }
list_old() { for left in "$1.before-recovery-$run"* "$1.aborted-$run"*; do [ ! -e "$left" ] || echo "$left"; done; }
# Renames are on the disk when the directories are.
sync_places() {
  sync "$data"
  [ -z "$log" ] || sync "${log%/*}"
}

case $verb in
  is-sent) answer is_sent ;;
  prepare)
    make_place
    each remove_unused
    mkdir "$member.new-$run" "$member.new-$run/snap"
    if [ -n "$log" ]; then
      mkdir -p "$log.new-$run"
      : >"$log.new-$run/$mark.tmp"
    else
      mkdir "$member.new-$run/wal"
    fi
    ;;
  finish)
    each finish
    sync_places
    ;;
  is-replaced) answer is_replaced ;;
  replace)
    require_unused
    each replace
    sync_places
    ;;
  is-aside) answer [ -e "$aside" ] ;;
  set-aside)
    require_unused
    each set_aside
    make_place
    sync_places
    : >"$aside"
    ;;
  old-data) each list_old ;;
  take-out)
    each take_out
    sync_places
    ;;
  put-back)
    [ -d "$data" ] || exit 0
    each take_out
    rm -f "$aside"
    each put_back
    sync_places
    ;;
  remove-unused) each remove_unused ;;
esac
