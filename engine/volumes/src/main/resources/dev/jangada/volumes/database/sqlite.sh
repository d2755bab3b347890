# shellcheck shell=sh
# The actions for SQLite. The functions of common.sh come first.

# Runs the statements on standard input, one on each line, in the SQLite file $1.
ask_sqlite() {
  if command -v sqlite3 >/dev/null; then
    sqlite3 -batch -bail -init /dev/null -cmd '.timeout 30000' "$1"
  else
    python3 -c '
import sqlite3, sys
try:
    database = sqlite3.connect(sys.argv[1], timeout=30)
    for line in sys.stdin:
        for row in database.execute(line):
            print(row[0])
except sqlite3.Error as error:
    sys.exit(error)' "$1"
  fi
}

# A lock, or an extension that only the application has, says nothing about the file.
sqlite_failed() {
  case $1 in *'is locked'* | *'no such '* | *'unknown function'* | *'unable to open'* | *readonly*) refuse "$FILE_NOT_OPENED" "$1" ;; esac
  printf '%s\n' "$1" | head -n 3 >&2
  exit 1
}

case $1 in
  drill)
    program sqlite3 python3 >/dev/null
    [ -s "$2" ] || exit "$OTHER_DATABASE"
    result=$(echo 'PRAGMA integrity_check;' | ask_sqlite "$2" 2>&1)
    [ "$result" = ok ] || sqlite_failed "$result"
    result=$(ask_sqlite "$2" 2>&1 <<'END'
SELECT 'SELECT count(*) FROM "' || replace(name, '"', '""') || '";' FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite%' AND rootpage > 0;
END
    ) || sqlite_failed "$result"
    result=$(printf '%s\n' "$result" | ask_sqlite "$2" 2>&1) || sqlite_failed "$result"
    printf '%s\ncheck integrity_check\n' "$result"
    ;;
  *) exit 2 ;;
esac
