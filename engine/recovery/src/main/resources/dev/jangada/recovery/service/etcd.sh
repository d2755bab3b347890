# shellcheck shell=sh disable=SC2086,SC2154 # Lists are split into words; functions.sh comes first, and sets the shared variables.
# Stops and starts etcd. Arguments: UNIT DATA_DIRECTORY SETTINGS [INITIAL_CLUSTER [TOKEN]]. The unit is empty if kubelet runs etcd as a static pod.
# SETTINGS is the environment file of a container or the manifest of a static pod, and empty for others.
unit=$1 database=$2/member/snap/db settings=$3
# The etcd for events uses this script under another name, and has its own files in $state.
case $0 in events-*) prefix=events- ;; *) prefix= ;; esac
started=$state/${prefix}etcd-started
# etcd keeps its database locked, in whatever container it runs.
is_used() { [ -f "$database" ] && ! flock -s -n "$database" true; }
is_stopped() {
  if [ -n "$unit" ]; then is_down "$unit" || return 1; elif [ -n "$(processes etcd)" ]; then return 1; fi
  ! is_used
}
is_started() { [ -e "$started" ] && is_running "${unit:-kubelet.service}"; }
# Behind all other drop-ins, because the last one decides. It stays over a reboot: a member that does not have its data yet would begin a
# cluster of its own.
first_start=/etc/systemd/system/$unit.d/zz-jangada-recovery.conf
# Beside it, because SELinux does not let systemd read files in /var/lib.
variables=${first_start%.conf}.env
command=

# Settings that only the first start has. Arguments: NAME=VALUE...
set_for_first_start() {
  mkdir -p "${first_start%/*}"
  (
    umask 077
    printf '%s\n' "$@" | save "$variables"
    # A container does not have the variables of its service, but those of a file. The service sees a changed copy in the place of that file.
    if [ -n "$settings" ]; then
      names=$(printf '%s\n' "$@" | sed 's/=.*//' | paste -sd '|')
      { grep -Ev "^($names)=" "$settings" || :; cat "$variables"; } | save "$variables.whole"
    fi
  )
  {
    printf '%s\n' '[Service]' "EnvironmentFile=$variables"
    [ -z "$settings" ] || echo "BindReadOnlyPaths=$variables.whole:$settings"
    [ -z "$command" ] || printf '%s\n' ExecStart= "ExecStart=$command"
  } | save "$first_start"
}

in_sed() { printf %s "$1" | sed 's/[&|#\\]/\\&/g'; }

# Prints the variables of the service or container, one on each line.
environment() {
  systemctl show -p Environment "$unit" | sed 's/^Environment=//' | tr ' ' '\n'
  { systemctl show -p EnvironmentFiles "$unit" | sed -n 's/^EnvironmentFiles=\(.*\) (ignore.*/\1/p'; echo "$settings"; } \
    | xargs -r grep -hs '^[^#]' || :
}

# With this check, members that all start at once wait 15 s for each other. The recovery compares their data itself. The variable is only
# overridden where it is set: etcd refuses it beside the flag or the feature gate.
without_corruption_check() {
  ! environment | grep -q '^ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK=' || echo ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK=false
}

# Changes settings for the first start in the place where the service has them, because etcd refuses a flag together with its variable.
# Arguments: FLAG=VALUE...
override_for_first_start() {
  original=$(systemctl cat "$unit" | sed -e ':a' -e '/\\$/{N;s/\\\n/ /;ba' -e '}' | sed -n 's/^ExecStart=//p' | tail -n 1)
  command=$original
  overrides=$(without_corruption_check)
  for setting; do
    name=${setting%%=*} value=${setting#*=}
    flag="(^|[ \"'=])(--?${name}[= ]+[\"']?)"
    if printf '%s\n' "$command" | grep -Eq -e "$flag"; then
      command=$(printf '%s\n' "$command" | sed -E "s#${flag}[^ \"']+#\\1\\2$(in_sed "$value")#g")
    elif environment | grep -Eq -e "$flag"; then
      # The command expands a variable with flags. The last flag of a name counts.
      command="$command --$name=$value"
    else
      overrides="$overrides ETCD_$(echo "$name" | tr 'a-z-' 'A-Z_')=$value"
    fi
  done
  [ "$command" != "$original" ] || command=
  # IPv6 addresses would be taken for patterns.
  set -f
  set_for_first_start $overrides
  set +f
}

start_unit() {
  release "$unit"
  systemctl reset-failed "$unit" 2>/dev/null || :
  systemctl start --no-block "$unit"
}

# Lets a static pod join a cluster, as kubeadm writes its manifest then. Argument: INITIAL_CLUSTER
join_in_manifest() {
  before=$state/${settings##*/}
  [ -e "$before" ] || { cp -p "$settings" "$before.new" && mv "$before.new" "$before"; }
  # kubelet passes over hidden files.
  changed=${settings%/*}/.${settings##*/}.new
  cp -p "$before" "$changed"
  cluster=$(in_sed "$1")
  flag='^([[:space:]]*-[[:space:]]+)(["'\'']?)--initial-cluster'
  sed -E -e "/$flag-state=/d" \
    -e "s|$flag=[^\"']*([\"']?)[[:space:]]*\$|\\1\\2--initial-cluster=$cluster\\3\\n\\1\\2--initial-cluster-state=existing\\3|" \
    "$before" >"$changed"
  grep -q -e --initial-cluster-state=existing "$changed" || {
    rm -f "$changed"
    echo "$settings does not have --initial-cluster" >&2
    exit 1
  }
  mv "$changed" "$settings"
}

stop() {
  if [ -n "$unit" ]; then
    remember "${prefix}etcd-ran" "$unit"
    rm -f "$first_start" "$variables" "$variables.whole"
    hold "$unit"
    systemctl stop --no-block "$unit"
    # Members that stop at the same time try for 15 s to hand the lead over to each other. Killed, etcd loses nothing either. Docker ends
    # its containers by itself.
    main=$(systemctl show -p MainPID "$unit" | sed 's/.*=//')
    program=$(readlink "/proc/$main/exe" || :)
    turn=0
    while ! is_down "$unit"; do
      [ $turn != 5 ] || [ "${program##*/}" != etcd ] || systemctl kill --signal=KILL "$unit" || :
      [ $turn -lt 900 ] || { echo "$unit does not stop" >&2; exit 1; }
      turn=$((turn + 1))
      sleep 0.1
    done
    # A killed service counts as failed.
    systemctl reset-failed "$unit" 2>/dev/null || :
  else
    end_processes 100 etcd
  fi
  turn=0
  while is_used; do
    [ $turn -lt 300 ] || { echo "$database is still in use" >&2; exit 1; }
    turn=$((turn + 1))
    sleep 0.1
  done
  rm -f "$started"
}

case $verb in
  is-stopped) answer is_stopped ;;
  stop) stop ;;
  has-begun) answer [ -e "$started" ] ;;
  is-started) answer is_started ;;
  has-joined) answer [ -e "$state/etcd-joined" ] ;;
  start)
    : >"$started"
    [ -n "$unit" ] || exit 0
    overrides=$(without_corruption_check)
    [ -z "$overrides" ] || set_for_first_start "$overrides"
    start_unit
    ;;
  start-empty)
    : >"$started"
    override_for_first_start "initial-cluster=$4" initial-cluster-state=new "initial-cluster-token=$5"
    start_unit
    ;;
  join)
    : >"$started"
    : >"$state/etcd-joined"
    if [ -z "$unit" ]; then
      join_in_manifest "$4"
      exit 0
    fi
    override_for_first_start "initial-cluster=$4" initial-cluster-state=existing
    start_unit
    ;;
  undo-start) [ ! -e "$started" ] || stop ;;
  settle)
    # From the next start on, etcd has its usual settings.
    [ -n "$unit" ] && [ -e "$first_start" ] || exit 0
    rm -f "$first_start" "$variables" "$variables.whole"
    rmdir "${first_start%/*}" 2>/dev/null || :
    systemctl daemon-reload
    ;;
  put-back)
    if [ -z "$unit" ]; then
      before=$state/${settings##*/}
      [ ! -e "$before" ] || { mv "$before" "$settings" && relabel -- "$settings"; }
      exit 0
    fi
    release "$unit"
    start_remembered "${prefix}etcd-ran"
    ;;
esac
