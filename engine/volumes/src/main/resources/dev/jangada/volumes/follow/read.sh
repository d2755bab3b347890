# shellcheck shell=sh
# Reads files of a PostgreSQL server, in its container and as its user. Arguments: DATA-DIRECTORY END-MARK
# Each line of the input is a request, and the mark ends each answer. Between requests, nothing of the volume is open.
LC_ALL=C
cd / && command -v dd >/dev/null || exit
while read -r what name page pages; do
  case $what in
    time) date +%s ;;
    control) dd if="$1/global/pg_control" bs=8192 count=1 ;;
    file) cat "$1/$name" ;;
    heads)
      for file in "$1"/pg_wal/????????????????????????; do
        printf %s "${file##*/}"
        dd if="$file" bs=16 count=1
      done
      ;;
    pages)
      # The last name has the highest timeline.
      for file in "$1"/pg_wal/????????"$name"; do :; done
      dd if="$file" bs=8192 skip="$page" count="$pages"
      ;;
    *) exit 0 ;;
  esac </dev/null 2>/dev/null
  printf %s "$2"
done
