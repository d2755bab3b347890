# shellcheck shell=sh disable=SC2015,SC3013 # "A && B || C" means "unless both, C"; dash, bash and BusyBox all have -ef.
# Puts files, links and whole directories in their places. Everything is first written beside its place and checked. What was there before is kept.
# Argument: the name of the directories that keep it, one in each directory in which something is replaced.
# Input: lines of fields, see ReplaceInput; after FILE its content, then a line with its SHA-256.
# Output: "ready" when everything is checked; then for each place a line with its path, and the path of what was there before.
set -eu
umask 077
kept=$1
separator=$(printf '\037')
newline='
'
# Both one a line: directories with unfinished files, and what is put in its place.
unfinished='' new=''

remove_unfinished() {
  IFS=$newline
  set -f
  for directory in $unfinished; do
    rm -rf -- "$directory"
  done
}
trap remove_unfinished EXIT
trap 'exit 1' HUP INT PIPE TERM

type=
while IFS=$separator read -r type path mode user group uid gid time size target; do
  file=${at-}/${name-}$path
  case $type in
    IN)
      # The place of a directory can be a link to another one, which is then replaced.
      [ "$target" != DIRECTORY ] || [ ! -d "$path" ] || path=$(readlink -f -- "$path")
      # From here on the directory is the same one, even if a link gets its name.
      cd -P -- "${path%/*}/"
      name=${path##*/}
      if [ -d "./$name" ] && [ "$(stat -c %d -- "./$name")" != "$(stat -c %d .)" ]; then
        echo "$path is a mount point and cannot be replaced. Restore what is in it, path by path" >&2
        exit 1
      fi
      at=$PWD/$(new_unfinished)
      unfinished=$unfinished$at$newline
      new=$new$at/$name$newline
      continue
      ;;
    FILE)
      head -c "$size" >"$file"
      read -r sum || break
      [ "$(sha256sum <"$file")" = "$sum  -" ] || { echo "$file: the SHA-256 differs" >&2; exit 1; }
      ;;
    DIRECTORY)
      mkdir -- "$file"
      continue
      ;;
    # After its content, which changes its time.
    ATTRIBUTES) ;;
    LINK) ln -s -- "$target" "$file" ;;
    CHECKED)
      # A lost connection changes nothing until the answer to this line arrives.
      echo ready
      continue
      ;;
    *) break ;;
  esac
  set_attributes "$file" "$mode" "$user" "$group" "$uid" "$gid" "$time"
done
[ "$type" = REPLACE ] || { echo "the files did not arrive wholly" >&2; exit 1; }

# Exchanges two files or directories at one moment, for which coreutils have no command before 9.5. Numbers: 2 is RENAME_EXCHANGE, -100 AT_FDCWD;
# see renameat2(2) and the tables of system calls.
exchange() {
  python3 -I -c 'import ctypes, os, sys
one, other = map(os.fsencode, sys.argv[1:])
sys.exit(ctypes.CDLL(None).renameat2(-100, one, -100, other, 2) != 0)' "$1" "$2" 2>/dev/null && return
  case $(uname -m) in
    x86_64) call=316 ;;
    aarch64) call=276 ;;
    *) return 1 ;;
  esac
  perl -e 'exit(syscall($ARGV[0] + 0, -100, $ARGV[1], -100, $ARGV[2], 2) != 0)' "$call" "$1" "$2" 2>/dev/null
}

# Renames a file or directory, unless there is one of that name.
move() {
  mv -nT -- "$1" "$2" || return
  [ ! -e "$1" ] && [ ! -L "$1" ] || { echo "$2 exists already" >&2; return 1; }
}

# Arguments: NEW PLACE OLD.
put() {
  if [ ! -e "$2" ] && [ ! -L "$2" ]; then
    move "$1" "$2"
    return
  fi
  mkdir -p -- "${3%/*}" || return
  if { [ ! -d "$1" ] || [ -L "$1" ]; } && { [ ! -d "$2" ] || [ -L "$2" ]; }; then
    # A file has both names until the new one takes its place, so what is kept is always the old one, also after a power cut.
    { [ "$3" -ef "$2" ] || ln -P -- "$2" "$3"; } && mv -fT -- "$1" "$2"
    return
  fi
  move "$1" "$3" || return
  exchange "$3" "$2" && return
  # The only way left has a moment in which nothing is there.
  move "$3" "$1" && move "$2" "$3" || return
  move "$1" "$2" || { move "$3" "$2"; return 1; }
}

# Everything is there. What follows is short, and is not ended by a broken connection.
trap '' HUP INT PIPE TERM
IFS=$newline
set -f
for each in $unfinished; do
  sync -f -- "$each"
done
for each in $new; do
  name=${each##*/}
  directory=${each%/./.jangada-*}
  old=$directory/$kept/$name number=2
  # An interrupted restore of the same time has kept something already. The first is the oldest.
  while { [ -e "$old" ] || [ -L "$old" ]; } && ! [ "$old" -ef "$directory/$name" ]; do
    old=$directory/$kept/$name-$number number=$((number + 1))
  done
  put "$each" "$directory/$name" "$old" || { rmdir -- "${old%/*}" 2>/dev/null; exit 1; }
  relabel -R -- "$directory/$name"
  [ -e "$old" ] || [ -L "$old" ] || old=
  printf '%s\037%s\n' "$directory/$name" "$old" || :
  sync -f -- "$directory"
done
