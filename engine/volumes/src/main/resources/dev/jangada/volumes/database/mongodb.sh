# shellcheck shell=sh
# The actions for MongoDB. The functions of common.sh come first.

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
  drill)
    # Reads every document.
    program mongodump >/dev/null
    run_mongo mongodump >/dev/null || {
      last=$(printf '%s\n' "$log" | tail -n 1)
      case $log in
        *Unauthorized* | *[Aa]'uthentication failed'*) refuse "$LOGIN_DENIED" "$last" ;;
        *'create session'* | *'error connecting'* | *NotPrimary* | *NotYetInitialized*) refuse "$SERVER_NOT_ANSWERING" "$last" ;;
      esac
      mongo_failed
    }
    printf '%s\n' "$log" | sed -n -e '/done dumping \(admin\|config\)\./d' -e 's/.*done dumping .* (\([0-9]*\) documents\{0,1\})$/\1/p'
    ;;
  *) exit 2 ;;
esac
