# shellcheck shell=sh
# The actions for PostgreSQL. The functions of common.sh come first.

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
  try_postgres_users && return
  # The server may have its socket in another directory.
  case $first_answer in *'No such file'*) first_answer=$answer ;; esac
  case $first_answer in
    f) refuse "$NOT_SUPERUSER" '' ;;
    *'authentication failed'* | *'no password supplied'* | *'does not exist'* | *'no pg_hba'*) refuse "$LOGIN_DENIED" "$first_answer" ;;
    *'starting up'* | *'not yet accepting'* | *'recovery mode'*) refuse "$SERVER_RECOVERING" "$first_answer" ;;
    *) refuse "$SERVER_NOT_ANSWERING" "$first_answer" ;;
  esac
}

# The arguments are the system identifiers in the backup.
log_in_to_restored() {
  log_in_to_postgres
  identity=$(ask_postgres 'SELECT system_identifier FROM pg_control_system()') || exit
  case " ${*:-$identity} " in *" $identity "*) ;; *) exit "$OTHER_DATABASE" ;; esac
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

# Prints a script that puts the rows of the unlogged tables back, and the values of such sequences. Extensions fill their own tables.
dump_unlogged() {
    databases=$(ask_postgres 'SELECT datname FROM pg_database WHERE datallowconn') || return
    printf '%s\n' -- '-- PostgreSQL unlogged tables' --
    printf '%s\n' "$databases" | while IFS= read -r PGDATABASE; do
        export PGDATABASE PGCLIENTENCODING=UTF8
        psql -X -w -qAt --set=ON_ERROR_STOP=1 <<'END' || exit
SET search_path = ''; SET datestyle = ISO; SET intervalstyle = postgres; SET extra_float_digits = 3; SET statement_timeout = 0;
BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;
SELECT format(E'\\connect -reuse-previous=on "dbname=''%s''"', replace(regexp_replace(current_database(), E'[\\\\'']', E'\\\\\\&', 'g'), '"', '""')) ||
    E'\nSET client_encoding = UTF8; SET search_path = ''''; SET statement_timeout = 0; SET synchronous_commit = local;' ||
    E'\nSET session_replication_role = replica; BEGIN READ WRITE;';
SELECT CASE relkind WHEN 'S' THEN format('SELECT format(%L, %L, last_value, is_called) FROM %s', 'SELECT setval(%L, %s, %L);', name, name)
        ELSE format('SELECT %L', format('DELETE FROM ONLY %s; COPY %1$s FROM stdin;', name)) END,
    CASE relkind WHEN 'r' THEN format('COPY %s TO stdout', name) END,
    CASE relkind WHEN 'r' THEN format('SELECT %L', E'\\.') END
    FROM (SELECT oid, oid::regclass AS name, relkind FROM pg_class WHERE relpersistence = 'u' AND relkind IN ('r', 'S')) AS found
    WHERE oid NOT IN (SELECT objid FROM pg_depend WHERE classid = 'pg_class'::regclass AND deptype = 'e') ORDER BY oid \gexec
SELECT 'COMMIT;';
END
    done
}

# Prints the rows of each table of each database. A scan of the table itself also reads its pages. A standby cannot read unlogged tables.
count_postgres() {
  databases=$(ask_postgres 'SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate') || return
  printf '%s\n' "$databases" | while IFS= read -r PGDATABASE; do
    export PGDATABASE
    psql -X -w -qAt --set=ON_ERROR_STOP=1 --set=VERBOSITY=verbose <<'END' || exit
SET enable_indexonlyscan = off;
SELECT format('SELECT count(*) FROM ONLY %s', oid::regclass) FROM pg_class WHERE relkind = 'r'
  AND (relpersistence = 'p' OR relpersistence = 'u' AND NOT pg_is_in_recovery())
  AND relnamespace NOT IN ('pg_catalog'::regnamespace, 'information_schema'::regnamespace) \gexec
END
  done
}

case $1 in
  session)
    log_in_to_postgres
    cd "$(ask_postgres 'SHOW data_directory')" || exit
    for directory in . pg_wal pg_tblspc/*; do (cd "$directory" 2>/dev/null && pwd -P); done
    cd pg_wal && exec psql -X -w -qAt -d postgres --set=ON_ERROR_STOP=1
    ;;
  dump)
    log_in_to_postgres
    dump=$(program pg_dumpall) || exit
    exec "$dump" --no-password --clean --if-exists
    ;;
unlogged)
    log_in_to_postgres
    dump_unlogged
    ;;
check)
    log_in_to_postgres
    [ "$(ask_postgres 'SELECT pg_is_in_recovery()')" = f ] || refuse "$SERVER_READ_ONLY" ''
    # Such a dump drops no database, and loads in one transaction.
    [ "${2-}" != unlogged ] || exit 0
    clients=$(ask_postgres "SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()")
    [ "$clients" = 0 ] || refuse "$CLIENTS_CONNECTED" "$clients"
    others=$(ask_postgres "SELECT string_agg(name, ', ') FROM (SELECT 'subscription ' || subname FROM pg_subscription UNION ALL SELECT 'prepared transaction ' || gid
      FROM pg_prepared_xacts UNION ALL SELECT 'replication slot ' || slot_name FROM pg_replication_slots WHERE active AND database IS NOT NULL) AS found (name)")
    [ -z "$others" ] || refuse "$DROP_PREVENTED" "$others"
    ;;
  load)
    log_in_to_postgres
    load "$2" into_postgres ''
    ;;
  start)
    directory=$2 settings=$2/postgresql.conf libraries=
    PATH=/usr/lib/postgresql/$(cat "$2/PG_VERSION")/bin:/usr/pgsql-$(cat "$2/PG_VERSION")/bin:$PATH
    program postgres >/dev/null
    for word; do
      case $word in
        *config[_-]file=*) settings=${word#*=} ;;
        *shared[_-]preload[_-]libraries=*) libraries=${word#*=} ;;
      esac
    done
    # Bitnami's entry point writes the settings anew at each start.
    if [ ! -r "$settings" ]; then
      settings=$PGHOST/postgresql.conf libraries=${libraries:-${POSTGRESQL_SHARED_PRELOAD_LIBRARIES-}}
      : >"$settings"
    fi
    # The files may have replication slots and prepared transactions that only the arguments of the original allowed.
    prepared=$(LC_ALL=C pg_controldata "$directory" 2>/dev/null | sed -n 's/^max_prepared_xacts setting: *\([0-9]\{1,4\}\)$/\1/p')
    (cd "$directory" && rm -f standby.signal recovery.signal recovery.conf postmaster.pid && chmod 700 .)
    echo 'local all all trust' >"$PGHOST/hba.conf"
    exec postgres -D "$directory" -c data_directory="$directory" -c config_file="$settings" -c hba_file="$PGHOST/hba.conf" \
      -c unix_socket_directories="$PGHOST" -c port="$PGPORT" -c listen_addresses= -c ssl=off -c archive_mode=off -c synchronous_standby_names= \
      -c wal_level=logical -c max_replication_slots=1000 -c max_prepared_transactions="${prepared:-100}" \
      -c logging_collector=off -c log_destination=stderr -c lc_messages=C -c fsync=off ${libraries:+-c "shared_preload_libraries=$libraries"}
    ;;
  login)
    shift
    log_in_to_restored "$@"
    ;;
  client)
    input=$2
    shift 2
    log_in_to_postgres
    database=$(first_of PGDATABASE POSTGRES_DB POSTGRESQL_DATABASE POSTGRES_DATABASE)
    case $#:$input in
      0:typed) set -- psql ;;
      0:*) set -- psql --set=ON_ERROR_STOP=1 ;;
    esac
    exec env ${database:+"PGDATABASE=$database"} "$@"
    ;;
  drill)
    shift
    log_in_to_restored "$@"
    export PGOPTIONS='-c synchronous_commit=local -c statement_timeout=0 -c default_transaction_read_only=off'
    count_postgres &
    if command -v pg_amcheck >/dev/null &&
      [ "$(ask_postgres "SELECT NOT pg_is_in_recovery() FROM pg_available_extensions WHERE name = 'amcheck'")" = t ]; then
      # Only verbose errors have their codes.
      report=$(pg_amcheck --all --install-missing --no-password --verbose 2>&1 </dev/null) || {
        wait
        check_failed "$(printf '%s\n' "$report" | sed -E '/^pg_amcheck: (checking|including|in database) /d')"
      }
      echo 'check pg_amcheck'
    fi
    wait "$!"
    ;;
  *) exit 2 ;;
esac
