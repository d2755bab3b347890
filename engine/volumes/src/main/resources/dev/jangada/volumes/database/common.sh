# shellcheck shell=sh
# Precedes the script of each product. That runs in the container of a database, and logs in as its administrator with what the container
# has. Passwords are never arguments. See docs/design/pause.md. Arguments: ACTION [ARGUMENT...]
# The action "start DIRECTORY WORD..." starts the server by itself for a drill, with its socket in $JANGADA_SOCKETS and without passwords.
# Of the words of the original command, it takes those that are needed to read the files.
# The action "login EXPECTED..." succeeds when the restored server accepts connections. The action "client typed|piped [PROGRAM ARGUMENT...]"
# runs a program with that login, by default the usual client. That one ends at the first error, unless a person types its input.
set -u

# refuse CODE DETAIL   Nothing was changed. Refusal.java defines the codes, and words them.
refuse() {
  printf '%s\n' "$2" >&2
  exit "$1"
}

# Ends a drill's check with the output of a program. Database.damage decides whether that is about the data.
check_failed() {
  printf '%s\n' "$1" | head -n 200
  printf '%s\n' "$1" | head -n 2 >&2
  exit 1
}

# Ends a drill's check unless the directory $1 is one of the others, or there are no others.
require_directory() {
  used=$1
  shift
  # shellcheck disable=SC3013 # dash, bash and BusyBox have it.
  for restored in "${@:-$used}"; do [ ! "$restored" -ef "$used" ] || return 0; done
  exit "$OTHER_DATABASE"
}

# DumpContent turns this line into a warning.
spans_time() {
  echo 'jangada: not from one instant' >&2
}

# Prints the first of some variables that is set, or the file that it names with the suffix _FILE.
first_of() {
  for name; do
    eval "value=\${$name-} file=\${${name}_FILE-}"
    if [ -n "$file" ] && [ -r "$file" ]; then value=$(cat "$file"); fi
    if [ -n "$value" ]; then
      printf %s "$value"
      return
    fi
  done
}

program() {
  for name; do command -v "$name" && return; done
  refuse "$PROGRAM_MISSING" "$(echo "$*" | sed 's/ /, /g')"
}

# Runs a function with BYTES of the input, and prints a line every ten seconds to show that the container still runs.
load() {
  (while sleep 10 >/dev/null 2>&1; do echo; done) </dev/null &
  head -c "$1" | {
    ("$2" "$3")
    status=$?
    # The container runtime reports no exit code while input is waiting.
    cat >/dev/null
    exit "$status"
  }
  status=$?
  kill "$!"
  # As the first process of its container, PostgreSQL takes an orphan that a signal has ended for a crash of the server.
  wait "$!" 2>/dev/null
  exit "$status"
}
