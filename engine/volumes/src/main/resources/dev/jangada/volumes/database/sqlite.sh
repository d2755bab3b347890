# shellcheck shell=sh
# The actions for SQLite. The functions of common.sh come first.

# Runs the statements on standard input, one on each line, in the SQLite file $1.
ask_sqlite() {
  if command -v sqlite3 >/dev/null; then
    sqlite3 -batch -bail -init /dev/null -cmd '.timeout 30000' "$1"
  elif ! command -v python3 >/dev/null; then
    # shellcheck disable=SC2016 # These are PHP's variables.
    php -r 'try {
      $database = new PDO("sqlite:$argv[1]", null, null, [PDO::ATTR_ERRMODE => PDO::ERRMODE_EXCEPTION, PDO::ATTR_TIMEOUT => 30]);
      foreach (array_filter(file("php://stdin"), "trim") as $line) foreach ($database->query($line) as $row) echo $row[0], "\n";
    } catch (Throwable $error) { echo $error->getMessage(), "\n"; exit(1); }' -- "$1"
  else
    python3 -I -c '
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
  check_failed "$1"
}

case $1 in
  drill)
    program sqlite3 python3 php >/dev/null
    [ -s "$2" ] || exit "$OTHER_DATABASE"
    result=$(echo 'PRAGMA integrity_check;' | ask_sqlite "$2" 2>&1) || sqlite_failed "$result"
    # The runtime of the client may print warnings first.
    [ "$(printf '%s\n' "$result" | tail -n 1)" = ok ] || check_failed "integrity_check: $(printf '%s\n' "$result" | head -n 3 | tr '\n' ' ')"
    result=$(ask_sqlite "$2" <<'END'
SELECT 'SELECT count(*) FROM "' || replace(name, '"', '""') || '";' FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite%' AND rootpage > 0;
END
    ) || sqlite_failed "$result"
    result=$(printf '%s\n' "$result" | ask_sqlite "$2" 2>&1) || sqlite_failed "$result"
    printf '%s\ncheck integrity_check\n' "$result"
    ;;
  *) exit 2 ;;
esac
