# shellcheck shell=sh
# The actions for Redis, Valkey and KeyDB. The functions of common.sh come first.

ask_redis() {
  if [ -n "${JANGADA_SOCKETS-}" ]; then set -- -s "$JANGADA_SOCKETS/redis.sock" "$@"; else set -- -p "${REDIS_PORT_NUMBER:-6379}" "$@"; fi
  "$client" "$@" 2>&1 </dev/null | tr -d '\r'
}

case $1 in
  start)
    server=$(program valkey-server redis-server keydb-server) || exit
    has_log=no
    if [ -e "$2/appendonlydir/appendonly.aof.manifest" ] || [ -e "$2/appendonly.aof" ]; then has_log=yes; fi
    set -- --dir "$2" --appendonly "$has_log" --save '' --port 0 --unixsocket "$JANGADA_SOCKETS/redis.sock" --databases 1024
    # Since Redis 8, the entry points load these, and every file has data of theirs.
    for module in /usr/local/lib/redis/modules/*.so /opt/bitnami/redis/lib/redis/modules/*.so; do
      [ ! -e "$module" ] || set -- "$@" --loadmodule "$module"
    done
    exec "$server" "$@"
    ;;
  drill)
    # Further arguments are the data directories in the backup.
    shift
    client=$(program valkey-cli redis-cli keydb-cli) || exit
    password=$(first_of VALKEY_PASSWORD REDIS_PASSWORD REDISCLI_AUTH)
    unset REDISCLI_AUTH VALKEYCLI_AUTH
    [ -z "$password" ] || [ -n "${JANGADA_SOCKETS-}" ] || export REDISCLI_AUTH="$password"
    answer=$(ask_redis PING)
    case $answer in
      *PONG) ;;
      *LOADING*) refuse "$SERVER_RECOVERING" "$answer" ;;
      *NOAUTH* | *WRONGPASS*) refuse "$LOGIN_DENIED" "$answer" ;;
      *) refuse "$SERVER_NOT_ANSWERING" "$answer" ;;
    esac
    # Some charts switch the command CONFIG off.
    directory=$(ask_redis CONFIG GET dir | grep '^/') && require_directory "$directory" "$@"
    answer=$(ask_redis INFO keyspace)
    case $answer in *'# Keyspace'*) ;; *) check_failed "$answer" ;; esac
    printf '%s\n' "$answer" | sed -n 's/^db[0-9]*:keys=\([0-9]*\),.*/\1/p'
    ;;
  *) exit 2 ;;
esac
