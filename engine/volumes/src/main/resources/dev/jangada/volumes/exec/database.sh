# shellcheck shell=sh
# Runs in the container of a database, and logs in as its administrator with what the container has. See docs/design/pause.md.
# Passwords are never arguments. Arguments: ACTION [BYTES OPTIONS]. The exit code 90 means that nothing was changed,
# and 91 that a drill has found another database than the restored one.
set -u

# The largest max_allowed_packet of MySQL and MariaDB. Their programs default to 16 or 24 MiB.
MYSQL_MAX_PACKET=1073741824

refuse() {
  echo "$1" >&2
  exit 90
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
  refuse "The container has no $(echo "$*" | sed 's/ / or /')."
}

ask_postgres() {
  psql -X -w -qAt -d postgres -c "$1" </dev/null
}

try_postgres() {
  PGUSER=$1 PGPASSWORD=$2
  export PGUSER PGPASSWORD
  answer=$(ask_postgres 'SELECT rolsuper FROM pg_roles WHERE rolname = current_user' 2>&1) && [ "$answer" = t ]
}

try_postgres_users() {
  try_postgres "${user:-postgres}" "$password" || try_postgres postgres "$(first_of POSTGRES_POSTGRES_PASSWORD POSTGRESQL_POSTGRES_PASSWORD)"
}

log_in_to_postgres() {
  program psql >/dev/null
  user=$(first_of POSTGRES_USER POSTGRESQL_USERNAME POSTGRESQL_USER PGUSER)
  password=$(first_of POSTGRES_PASSWORD POSTGRESQL_PASSWORD PGPASSWORD)
  export PGAPPNAME=jangada PGCONNECT_TIMEOUT=20 PGPORT="${PGPORT:-${POSTGRESQL_PORT_NUMBER:-5432}}"
  # PGHOST may name a Service that leads to another replica.
  case ${PGHOST-} in /*) ;; *) unset PGHOST ;; esac
  try_postgres_users && return
  first_answer=$answer
  export PGHOST=127.0.0.1
  try_postgres_users || refuse "No login as a superuser: $first_answer"
}

log_in_to_mysql() {
  client=$(program mariadb mysql) || exit
  current=$(cat /etc/mysql/mysql-users-secret/root 2>/dev/null)
  # These may name a Service that leads to another replica.
  unset MYSQL_HOST MARIADB_HOST
  for MYSQL_PWD in "$(first_of MARIADB_ROOT_PASSWORD MYSQL_ROOT_PASSWORD)" "$current" ''; do
    export MYSQL_PWD
    answer=$("$client" -u root -e 'SELECT 1' 2>&1 </dev/null) && return
  done
  refuse "No login as root: $answer"
}

# Runs mongodump or mongorestore, which read the password from a file. Their log is shown only after a failure.
run_mongo() {
  user=$(first_of MONGO_INITDB_ROOT_USERNAME MONGODB_ROOT_USER)
  password=$(first_of MONGO_INITDB_ROOT_PASSWORD MONGODB_ROOT_PASSWORD | sed "s/'/''/g")
  [ -z "$password" ] || set -- "$@" --username="${user:-root}" --authenticationDatabase=admin --config=/dev/fd/4
  { log=$("$@" --port="${MONGODB_PORT_NUMBER:-27017}" --archive 2>&1 >&3); } 3>&1 4<<END
password: '$password'
END
}

mongo_failed() {
  printf '%s\n' "$log" | tail -n 2 >&2
  exit 1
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

# The role that logs in can neither be dropped nor created again, and needs its password for the next database.
# A template database, as PostGIS has one, cannot be dropped either. Every other error ends the load.
# shellcheck disable=SC2016,SC2317,SC2329 # The dollar signs are SQL's quotes. load calls it.
into_postgres() {
  LC_ALL=C sed -E '1i\
SELECT set_config($$jangada.password$$, rolpassword, false) FROM pg_authid WHERE rolname = current_user;
    1,/^\\connect/{
      /^DROP ROLE /d
      s/^DROP (DATABASE|TABLESPACE) (IF EXISTS )?/DROP \1 IF EXISTS /
      s/^DROP DATABASE IF EXISTS (.*);$/UPDATE pg_database SET datistemplate = false WHERE quote_ident(datname) = $jangada$\1$jangada$; &/
      s/^CREATE ROLE .*;$/DO $jangada$ BEGIN & EXCEPTION WHEN duplicate_object THEN NULL; END $jangada$;/
      /^ALTER ROLE .* WITH .*;$/a\
DO $jangada$ BEGIN EXECUTE format($$ALTER ROLE CURRENT_USER PASSWORD %L$$, nullif(current_setting($$jangada.password$$), $$$$)); END $jangada$;
    }' | psql -X -w -q -d postgres --set=ON_ERROR_STOP=1 >/dev/null
}

# A row can be longer in a dump than the server's max_allowed_packet; $1 is what this dump needs. A session keeps the limit with which
# it began, so its first statement puts the setting back: later, the load may be killed, or may have changed the password.
# shellcheck disable=SC2317,SC2329 # load calls it.
into_mysql() {
  needed=$1
  limit=$(echo 'SELECT @@global.max_allowed_packet' | ask_mysql) || exit 90
  put_back="SET GLOBAL max_allowed_packet = $limit;"
  answer=$(echo "SET GLOBAL max_allowed_packet = $MYSQL_MAX_PACKET" | ask_mysql 2>&1) || put_back=
  raised=$(echo 'SELECT @@global.max_allowed_packet' | ask_mysql)
  if [ "${raised:-0}" -lt "$needed" ]; then
    echo "$put_back" | ask_mysql
    refuse "The dump needs a max_allowed_packet of $needed, but the server has $limit, and root cannot raise it. Raise it in the server's configuration.
      $(printf '%s\n' "$answer" | tail -n 1)"
  fi
  set -- -u root --max-allowed-packet="$MYSQL_MAX_PACKET"
  # The statement would displace the error in the message, and show the data.
  ! "$client" --help | grep -q print-query-on-error || set -- "$@" --skip-print-query-on-error
  # On the first line, so that errors have the line numbers of the dump.
  { printf %s "$put_back" && cat; } | "$client" "$@" >/dev/null && return
  # The client may not have connected.
  echo "$put_back" | ask_mysql 2>/dev/null
  exit 1
}

# shellcheck disable=SC2086,SC2317,SC2329 # The options are words. load calls it.
into_mongo() {
  run_mongo mongorestore --stopOnError $1 || mongo_failed
}

# Prints the rows of each table of each database. A scan of the table itself also reads its pages.
count_postgres() {
  ask_postgres 'SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate' | while IFS= read -r PGDATABASE; do
    export PGDATABASE
    psql -X -w -qAt --set=ON_ERROR_STOP=1 <<'END' || exit
SET enable_indexonlyscan = off;
SELECT format('SELECT count(*) FROM ONLY %s', oid::regclass) FROM pg_class WHERE relkind = 'r' AND relpersistence <> 't'
  AND relnamespace NOT IN ('pg_catalog'::regnamespace, 'information_schema'::regnamespace) \gexec
END
  done
}

ask_mysql() {
  "$client" -u root --batch --raw --skip-column-names
}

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
  case $1 in *'is locked'* | *'no such '* | *'unknown function'* | *'unable to open'* | *readonly*) refuse "$1" ;; esac
  printf '%s\n' "$1" | head -n 3 >&2
  exit 1
}

case $1 in
  postgres-session)
    log_in_to_postgres
    cd "$(ask_postgres 'SHOW data_directory')" || exit
    for directory in . pg_wal pg_tblspc/*; do (cd "$directory" 2>/dev/null && pwd -P); done
    cd pg_wal && exec psql -X -w -qAt -d postgres --set=ON_ERROR_STOP=1
    ;;
  postgres-check)
    log_in_to_postgres
    [ "$(ask_postgres 'SELECT pg_is_in_recovery()')" = f ] || refuse 'This server is a standby. Choose the Pod of the primary.'
    clients=$(ask_postgres "SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()")
    [ "$clients" = 0 ] || refuse "Other clients are connected ($clients). Stop them, because their databases cannot be dropped."
    others=$(ask_postgres "SELECT string_agg(name, ', ') FROM (SELECT 'subscription ' || subname FROM pg_subscription UNION ALL SELECT 'prepared transaction ' || gid
      FROM pg_prepared_xacts UNION ALL SELECT 'replication slot ' || slot_name FROM pg_replication_slots WHERE active AND database IS NOT NULL) AS found (name)")
    [ -z "$others" ] || refuse "Remove these first, because their databases cannot be dropped: $others"
    ;;
  postgres-load)
    log_in_to_postgres
    load "$2" into_postgres ''
    ;;
  mysql-dump)
    log_in_to_mysql
    dump=$(program mariadb-dump mysqldump) || exit
    set -- -u root --all-databases --single-transaction --routines --events --hex-blob --skip-add-locks --flush-privileges \
      --max-allowed-packet="$MYSQL_MAX_PACKET"
    ! "$dump" --help | grep -q set-gtid-purged || set -- "$@" --set-gtid-purged=OFF
    outside_transactions=$("$client" -u root -Ne "SELECT 1 FROM information_schema.tables WHERE engine IN ('MyISAM', 'Aria', 'MRG_MyISAM', 'ARCHIVE', 'CSV')
      AND table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema') LIMIT 1" </dev/null)
    [ -z "$outside_transactions" ] || spans_time
    exec "$dump" "$@"
    ;;
  mysql-check)
    log_in_to_mysql
    # Root could write to a replica nevertheless.
    case $("$client" -u root -Ne 'SELECT @@read_only' </dev/null) in
      0 | OFF) ;;
      *) refuse 'This server is read-only. Choose the Pod of the primary.' ;;
    esac
    # Probes, exporters and replicas select no database.
    clients=$("$client" -u root -Ne "SELECT count(*) FROM information_schema.processlist
      WHERE db NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')" </dev/null)
    [ "$clients" = 0 ] || refuse "Other clients are connected ($clients). Stop them, because they would write to incomplete tables."
    ;;
  mysql-load)
    log_in_to_mysql
    load "$2" into_mysql "$3"
    ;;
  mongo-dump)
    program mongodump >/dev/null
    # Only a replica set has an oplog. A single server has no transactions either. That is noticed before anything is printed.
    run_mongo mongodump --oplog && exit
    case $log in *'error getting oplog start'* | *'error finding oplog'*) run_mongo mongodump && spans_time && exit ;; esac
    mongo_failed
    ;;
  mongo-check) program mongorestore >/dev/null ;;
  mongo-load) load "$2" into_mongo "$3" ;;
  is-initializing) grep -qa entrypoint /proc/1/cmdline ;;
  is-listening) grep -qs ' 0A ' /proc/net/tcp /proc/net/tcp6 || grep -q ' 00010000 ' /proc/net/unix ;;
  postgres-start)
    # Starts the data directory $2 of an operator by itself, with a socket in $PGHOST.
    version=$(cat "$2/PG_VERSION")
    PATH=/usr/lib/postgresql/$version/bin:/usr/pgsql-$version/bin:$PATH
    rm -f "$2/standby.signal" "$2/postmaster.pid"
    chmod 700 "$2"
    echo 'local all all trust' >"$PGHOST/hba.conf"
    exec postgres -D "$2" -c hba_file="$PGHOST/hba.conf" -c unix_socket_directories="$PGHOST" -c port="$PGPORT" -c listen_addresses= \
      -c ssl=off -c archive_mode=off -c synchronous_standby_names= -c logging_collector=off -c log_destination=stderr
    ;;
  postgres-drill)
    # Further arguments are the system identifiers in the backup.
    shift
    log_in_to_postgres
    export PGOPTIONS='-c synchronous_commit=local -c statement_timeout=0 -c default_transaction_read_only=off'
    identity=$(ask_postgres 'SELECT system_identifier FROM pg_control_system()') || exit
    case " ${*:-$identity} " in *" $identity "*) ;; *) exit 91 ;; esac
    count_postgres &
    if command -v pg_amcheck >/dev/null &&
      [ "$(ask_postgres "SELECT NOT pg_is_in_recovery() FROM pg_available_extensions WHERE name = 'amcheck'")" = t ]; then
      damage=$(pg_amcheck --all --install-missing --no-password 2>&1 </dev/null) || {
        wait
        printf '%s\n' "$damage" | head -n 2 >&2
        exit 1
      }
      echo 'check pg_amcheck'
    fi
    wait "$!"
    ;;
  mysql-drill)
    # Further arguments are the data directories in the backup.
    shift
    # The server may have its socket from an argument, which the client does not know.
    socket=${MYSQL_UNIX_PORT:-$(sed -n '/mysqlx/d; s|.* 00010000 .* \(/.*\)|\1|p' /proc/net/unix | head -n 1)}
    [ -z "$socket" ] || export MYSQL_UNIX_PORT="$socket"
    log_in_to_mysql
    directory=$(echo 'SELECT @@datadir' | ask_mysql) || exit
    found=
    # shellcheck disable=SC3013 # dash, bash and BusyBox have it.
    for restored in "${@:-$directory}"; do [ ! "$restored" -ef "$directory" ] || found=yes; done
    [ -n "$found" ] || exit 91
    statements=$(ask_mysql <<'END'
SELECT CONCAT('CHECK TABLE ', name, '; SELECT COUNT(*) FROM ', name, ';')
FROM (SELECT CONCAT('`', REPLACE(table_schema, '`', '``'), '`.`', REPLACE(table_name, '`', '``'), '`') AS name FROM information_schema.tables
  WHERE table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') AND table_schema NOT IN ('mysql', 'sys', 'performance_schema')) AS found
END
    ) || exit
    result=$(printf '%s\n' "$statements" | ask_mysql) || exit
    ! printf '%s\n' "$result" | grep -i -m 2 '[[:space:]]check[[:space:]]error[[:space:]]' >&2 || exit 1
    printf '%s\ncheck CHECK TABLE\n' "$result"
    ;;
  mongo-drill)
    # Reads every document.
    program mongodump >/dev/null
    run_mongo mongodump >/dev/null || {
      case $log in *'create session'* | *'error connecting'* | *NotPrimary* | *NotYetInitialized* | *Unauthorized*) refuse "$(printf '%s\n' "$log" | tail -n 1)" ;; esac
      mongo_failed
    }
    printf '%s\n' "$log" | sed -n -e '/done dumping \(admin\|config\)\./d' -e 's/.*done dumping .* (\([0-9]*\) documents\{0,1\})$/\1/p'
    ;;
  sqlite-drill)
    program sqlite3 python3 >/dev/null
    [ -s "$2" ] || exit 91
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
