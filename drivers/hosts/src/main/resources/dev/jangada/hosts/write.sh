# shellcheck shell=sh
# Puts a file, directory or link in its place, whole or not at all.
# Arguments: TYPE PATH SIZE MODE USER GROUP UID GID TIME TARGET. Empty: as usual for new files.
# Input: SIZE bytes, then a line with their SHA-256.
set -eu
umask 077
type=$1 path=$2 size=$3 target=${10}

# From here on the directory is the same one, even if a link gets its name.
cd -P -- "${path%/*}/"
name=./${path##*/}
new=$(new_unfinished)
trap 'rm -rf -- "$new"' EXIT
trap 'exit 1' HUP INT PIPE TERM

mode=$4
case $type in
  FILE)
    head -c "$size" >"$new/it"
    # No sum: the connection is gone, or the content was shorter than SIZE.
    read -r sum || { echo "the content did not arrive wholly" >&2; exit 1; }
    printf '%s  %s\n' "$sum" "$new/it" | sha256sum --check --status || { echo "the SHA-256 differs" >&2; exit 1; }
    ;;
  DIRECTORY) mkdir -- "$new/it" ;;
  LINK)
    ln -s -- "$target" "$new/it"
    mode=
    ;;
esac
set_attributes "$new/it" "$mode" "$5" "$6" "$7" "$8" "$9"
[ "$type" != FILE ] || sync -- "$new/it"
if [ "$type" = DIRECTORY ]; then
  # Never in the place of another directory, even if that is empty.
  mv -nT -- "$new/it" "$name"
  [ ! -e "$new/it" ] || { echo "it exists already" >&2; exit 1; }
else
  mv -fT -- "$new/it" "$name"
fi
relabel -- "$name"
sync -- .
