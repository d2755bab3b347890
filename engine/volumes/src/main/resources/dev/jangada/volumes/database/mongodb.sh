# shellcheck shell=sh
# The actions for MongoDB. The functions of common.sh come first.

user=$(first_of MONGO_INITDB_ROOT_USERNAME MONGODB_ROOT_USER)
user=${user:-root}
password=$(first_of MONGO_INITDB_ROOT_PASSWORD MONGODB_ROOT_PASSWORD)
port=${MONGODB_PORT_NUMBER:-27017}
socket_uri=${JANGADA_SOCKETS:+mongodb://$(echo "$JANGADA_SOCKETS/mongodb.sock" | sed 's|/|%2F|g')/}

# Runs one of the database tools, which read the password from a file.
mongo_tool() {
  if [ -n "$socket_uri" ]; then
    set -- "$@" --uri="$socket_uri"
  else
    set -- "$@" --port="$port"
    [ -z "$password" ] || set -- "$@" --username="$user" --authenticationDatabase=admin --config=/dev/fd/4
  fi
  quoted=$(printf %s "$password" | sed "s/'/''/g")
  "$@" 4<<END
password: '$quoted'
END
}

# Runs mongosh or its predecessor. They take a password only as an argument, so a first script logs in.
mongo_shell() {
  tool=$1
  shift
  [ -z "$socket_uri" ] || exec "$tool" --quiet "$socket_uri" "$@"
  [ -n "$password" ] || exec "$tool" --quiet --port="$port" "$@"
  case " $* " in *' --eval'* | *' --file'* | *' -f '* | *'.js '*) ;; *) set -- "$@" --shell ;; esac
  export JANGADA_USER="$user" JANGADA_PASSWORD="$password"
  exec "$tool" --quiet --port="$port" --eval 'void db.getSiblingDB("admin").auth(process.env.JANGADA_USER, process.env.JANGADA_PASSWORD)' "$@"
}

# Runs mongodump or mongorestore. Their log is shown only after a failure.
run_mongo() {
  { log=$(mongo_tool "$@" --archive 2>&1 >&3); } 3>&1
}

# Reads what the arguments of mongodump select.
read_mongo() {
  program mongodump >/dev/null
  # The client would wait for half a minute.
  [ -z "${JANGADA_SOCKETS-}" ] || [ -S "$JANGADA_SOCKETS/mongodb.sock" ] || refuse "$SERVER_NOT_ANSWERING" "$JANGADA_SOCKETS/mongodb.sock"
  run_mongo mongodump "$@" >/dev/null || {
    last=$(printf '%s\n' "$log" | tail -n 1)
    case $log in
      *Unauthorized* | *[Aa]'uthentication failed'*) refuse "$LOGIN_DENIED" "$last" ;;
      *'create session'* | *'error connecting'* | *NotPrimary* | *NotYetInitialized*) refuse "$SERVER_NOT_ANSWERING" "$last" ;;
    esac
    mongo_failed
  }
}

mongo_failed() {
  printf '%s\n' "$log" | tail -n 2 >&2
  exit 1
}

# shellcheck disable=SC2086,SC2317,SC2329 # The options are words. load calls it.
into_mongo() {
  run_mongo mongorestore --stopOnError $1 || mongo_failed
}

case $1 in
  dump)
    program mongodump >/dev/null
    # Only a replica set has an oplog. A single server has no transactions either. That is noticed before anything is printed.
    run_mongo mongodump --oplog && exit
    case $log in *'error getting oplog start'* | *'error finding oplog'*) run_mongo mongodump && spans_time && exit ;; esac
    mongo_failed
    ;;
  check) program mongorestore >/dev/null ;;
  load) load "$2" into_mongo "$3" ;;
  start)
    directory=$2
    program mongod >/dev/null
    for word; do
      shift
      case $word in
        --enableEncryption | --encryption*=* | --relaxPermChecks | --directoryperdb | --wiredTiger*=* | --wiredTigerDirectoryForIndexes)
          set -- "$@" "$word"
          ;;
      esac
    done
    set -- mongod "$@" --dbpath="$directory" --bind_ip="$JANGADA_SOCKETS/mongodb.sock" --nounixsocket --setParameter=ttlMonitorEnabled=false
    # A member of a replica set has its last writes only in its oplog. A server without one refuses the option, and changes nothing.
    "$@" --setParameter=recoverFromOplogAsStandalone=true
    exec "$@"
    ;;
  login)
    shift
    read_mongo --db=admin --collection=system.version
    # A server writes its lock file when it starts, which is after the runtime has written the name of the Pod.
    # shellcheck disable=SC3013 # dash, bash and BusyBox have it.
    for restored; do [ ! "$restored/mongod.lock" -nt /etc/hostname ] || exit 0; done
    [ $# = 0 ] || exit "$OTHER_DATABASE"
    ;;
  client)
    shift 2
    [ $# != 0 ] || set -- "$(command -v mongosh || command -v mongo || echo mongosh)"
    case ${1##*/} in
      mongosh | mongo) mongo_shell "$@" ;;
      mongo?*) mongo_tool "$@" ;;
      *) exec "$@" ;;
    esac
    ;;
  drill)
    # Reads every document.
    read_mongo
    # shellcheck disable=SC2016 # Since version 100.16, names are in backquotes.
    printf '%s\n' "$log" | sed -n -e '/done dumping `\{0,1\}\(admin\|config\)\./d' -e 's/.*done dumping .* (\([0-9]*\) documents\{0,1\})$/\1/p'
    ;;
  *) exit 2 ;;
esac
