# shellcheck shell=sh disable=SC2154,SC2317 # functions.sh sets the variables, and "answer" calls a function.
# Records which volume directories a recovery fills, and empties them again. Arguments: NAMESPACE/PVC; for "begin" and "create" also its directory.
# The record of a PVC has these lines: its state, its directory, what identifies that, and whether the recovery has created it.
records=$state/volumes
record=$records/$(echo "${1-}" | tr / _)_

# Tells a directory from another one at the same path, such as a disk that was mounted there later. Inode numbers can change with a reboot.
identity() { TZ=UTC0 stat -c '%w %m' -- "$1" 2>/dev/null; }
load() { { read -r phase && IFS= read -r directory && IFS= read -r known && read -r origin; } <"$1"; }
is_same_directory() { load "$1" && [ "$(identity "$directory")" = "$known" ]; }
store() {
  mkdir -p "$records"
  printf '%s\n' "$@" | save "$record"
}
each() {
  for each in "$records"/*_; do
    [ ! -f "$each" ] || { load "$each" && "$@"; }
  done
}
# The directory had no files before, and no Pod has used it since, so all that is deleted is in the backup.
discard() {
  [ "$phase" = writing ] || { [ "$phase" = "$1" ] && [ ! -e "$state/volumes-used" ]; } || return 0
  if is_same_directory "$each"; then
    find "$directory" -xdev -depth -mindepth 1 ! -path "$directory/lost+found" ! -path "$directory/lost+found/*" -delete
    [ "$origin" != created ] || rmdir -- "$directory"
  fi
  rm "$each"
}
print_state() { echo "$phase $(echo "${each##*/}" | sed 's,_,/,; s,_$,,')"; }
print_written() { [ "$phase" != written ] || echo "$directory"; }

case $verb in
  is-finished) answer test -e "$state/volumes-finished" ;;
  is-same-directory) answer is_same_directory "$record" ;;
  has-states) each print_state ;;
  begin)
    origin=found
    [ -d "$2" ] || origin=created
    (umask 022 && make_labelled "$2")
    store writing "$2" "$(identity "$2")" $origin
    ;;
  end) load "$record" && store written "$directory" "$known" "$origin" ;;
  keep) store kept - - - ;;
  create)
    [ -d "$2" ] || {
      (umask 022 && make_labelled "$2")
      # As the provisioners do, because the Pod can run as any user.
      chmod 777 -- "$2"
      store empty "$2" "$(identity "$2")" created
    }
    ;;
  discard-incomplete) each discard writing ;;
  finish) save "$state/volumes-finished" </dev/null ;;
  use) save "$state/volumes-used" </dev/null ;;
  put-back)
    rm -f "$state/volumes-finished"
    each discard written
    each discard empty
    ;;
  old-data) each print_written ;;
esac
