# shellcheck shell=sh
# The actions for MySQL and MariaDB. The functions of common.sh come first.

# The largest max_allowed_packet of MySQL and MariaDB. Their programs default to 16 or 24 MiB.
MYSQL_MAX_PACKET=1073741824
NOT_DAMAGE='unknown storage engine| is encrypted| keyring|master key|lock wait|was interrupted|out of memory'

log_in_to_mysql() {
  client=$(program mariadb mysql) || exit
  current=$(cat /etc/mysql/mysql-users-secret/root 2>/dev/null)
  # These may name a Service that leads to another replica.
  unset MYSQL_HOST MARIADB_HOST
  for MYSQL_PWD in "$(first_of MARIADB_ROOT_PASSWORD MYSQL_ROOT_PASSWORD MARIADB_MASTER_ROOT_PASSWORD MYSQL_MASTER_ROOT_PASSWORD)" "$current" ''; do
    export MYSQL_PWD
    answer=$(echo 'SELECT 1' | ask_mysql 2>&1) && return
    # A server that comes up now would deny the next password, and seem to deny all.
    case $answer in *'Access denied'*) ;; *) refuse "$SERVER_NOT_ANSWERING" "$answer" ;; esac
  done
  refuse "$LOGIN_DENIED" "$answer"
}

# The arguments are the data directories in the backup.
log_in_to_restored() {
  # The server may have its socket from an argument, which the client does not know.
  socket=${MYSQL_UNIX_PORT:-$(sed -n '/mysqlx/d; s|.* 00010000 .* \(/.*\)|\1|p' /proc/net/unix | head -n 1)}
  [ -z "$socket" ] || export MYSQL_UNIX_PORT="$socket"
  log_in_to_mysql
  directory=$(echo 'SELECT @@datadir' | ask_mysql) || exit
  require_directory "$directory" "$@"
}

ask_mysql() {
  as_root "$client" --batch --raw --skip-column-names
}

# Runs one of the server's clients.
as_root() {
  tool=$1
  shift
  "$tool" ${JANGADA_SOCKETS:+--no-defaults "--socket=$JANGADA_SOCKETS/mysql.sock"} -u root "$@"
}

# A row can be longer in a dump than the server's max_allowed_packet; $1 is what this dump needs. A session keeps the limit with which
# it began, so its first statement puts the setting back: later, the load may be killed.
# shellcheck disable=SC2317,SC2329 # load calls it.
into_mysql() {
  needed=$1
  limit=$(echo 'SELECT @@global.max_allowed_packet' | ask_mysql) || exit "$SERVER_NOT_ANSWERING"
  put_back="SET GLOBAL max_allowed_packet = $limit;"
  answer=$(echo "SET GLOBAL max_allowed_packet = $MYSQL_MAX_PACKET" | ask_mysql 2>&1) || put_back=
  raised=$(echo 'SELECT @@global.max_allowed_packet' | ask_mysql)
  if [ "${raised:-0}" -lt "$needed" ]; then
    echo "$put_back" | ask_mysql
    refuse "$PACKET_TOO_SMALL" "max_allowed_packet=$needed. $(printf '%s\n' "$answer" | tail -n 1)"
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

case $1 in
  dump)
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
  check)
    log_in_to_mysql
    # Root could write to a replica nevertheless.
    case $("$client" -u root -Ne 'SELECT @@read_only' </dev/null) in
      0 | OFF) ;;
      *) refuse "$SERVER_READ_ONLY" '' ;;
    esac
    # Probes, exporters and replicas select no database.
    clients=$("$client" -u root -Ne "SELECT count(*) FROM information_schema.processlist
      WHERE db NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')" </dev/null)
    [ "$clients" = 0 ] || refuse "$CLIENTS_CONNECTED" "$clients"
    ;;
  load)
    log_in_to_mysql
    load "$2" into_mysql "$3"
    ;;
  start)
    directory=$2 sockets=$JANGADA_SOCKETS PATH=$PATH:/usr/sbin:/usr/libexec
    server=$(program mariadbd mysqld) || exit
    for word; do
      shift
      case $word in
        --no-defaults | --defaults-*file=* | --lower?case*=* | --innodb*=* | --*plugin?load*=* | --keyring*=* | --file?key*=*) set -- "$@" "$word" ;;
      esac
    done
    # After a crash, the binary log decides which of the prepared transactions were committed.
    for index in "$directory"/*.index; do
      case ${index##*/} in '*.index' | *relay*) ;; *) set -- "$@" --log-bin="${index%.index}" --server-id=1 ;; esac
    done
    [ "$(id -u)" != 0 ] || set -- "$@" --user=root
    exec "$server" "$@" --datadir="$directory" --socket="$sockets/mysql.sock" --pid-file="$sockets/mysql.pid" --tmpdir="$sockets" \
      --skip-networking --skip-grant-tables --skip-log-error --loose-wsrep-provider=none --loose-wsrep-on=OFF --loose-skip-slave-start \
      --loose-skip-replica-start --loose-group-replication-start-on-boot=OFF --loose-persisted-globals-load=OFF --loose-mysqlx=OFF
    ;;
  login)
    shift
    log_in_to_restored "$@"
    ;;
  client)
    input=$2
    shift 2
    [ -z "${JANGADA_SOCKETS-}" ] || export MYSQL_UNIX_PORT="$JANGADA_SOCKETS/mysql.sock"
    log_in_to_restored
    case $#:$input in
      0:typed) set -- "$client" --unbuffered --table --force ;;
      0:*) set -- "$client" --unbuffered ;;
    esac
    case ${1##*/} in
      mysql* | mariadb*) as_root "$@" ;;
      *) exec "$@" ;;
    esac
    ;;
  drill)
    shift
    log_in_to_restored "$@"
    statements=$(ask_mysql <<'END'
SELECT CONCAT('CHECK TABLE ', name, '; SELECT COUNT(*) FROM ', name, ';')
FROM (SELECT CONCAT('`', REPLACE(table_schema, '`', '``'), '`.`', REPLACE(table_name, '`', '``'), '`') AS name FROM information_schema.tables
  WHERE table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') AND table_schema NOT IN ('mysql', 'sys', 'performance_schema')) AS found
END
    ) || exit
    result=$(printf '%s\n' "$statements" | ask_mysql 2>&1) || result="$result
ERROR"
    if errors=$(printf '%s\n' "$result" | grep -iE '^ERROR|[[:space:]]check[[:space:]]error[[:space:]]'); then
      # CHECK TABLE calls a table corrupt whenever it cannot open it.
      ! reason=$(printf '%s\n' "$result" | grep -iE -m 1 "$NOT_DAMAGE") || refuse "$FILE_NOT_OPENED" "$reason"
      check_failed "$errors"
    fi
    printf '%s\ncheck CHECK TABLE\n' "$result"
    ;;
  *) exit 2 ;;
esac
