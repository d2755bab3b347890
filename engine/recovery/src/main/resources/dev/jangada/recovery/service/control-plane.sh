# shellcheck shell=sh disable=SC2086,SC2154 # Lists are split into words; functions.sh comes first, and sets the shared variables.
# Stops and starts kubelet and the control plane of a host. The runtime is not asked: crictl may be missing, and without kubelet nothing
# starts a container again.
programs='kube-apiserver kube-controller-manager kube-scheduler'
units=
for name in kubelet $programs; do
  ! is_unit "$name.service" || units="$units $name.service"
done
is_stopped() {
  for unit in $units; do is_down "$unit" || return 1; done
  [ -z "$(processes $programs)" ]
}
is_started() {
  [ -e "$state/control-plane-started" ] || return 1
  for unit in $units; do is_running "$unit" || return 1; done
}
stop() {
  remember control-plane-ran $units
  if [ -n "$units" ]; then
    hold $units
    systemctl stop $units
  fi
  # API servers hold no data. Without etcd they would take a minute to end.
  end_processes 1 $programs
  rm -f "$state/control-plane-started"
}

case $verb in
  is-stopped) answer is_stopped ;;
  stop) stop ;;
  is-started) answer is_started ;;
  start)
    : >"$state/control-plane-started"
    if [ -n "$units" ]; then
      release $units
      systemctl reset-failed $units 2>/dev/null || :
      systemctl start --no-block $units
    fi
    ;;
  undo-start) [ ! -e "$state/control-plane-started" ] || stop ;;
  put-back)
    [ -z "$units" ] || release $units
    start_remembered control-plane-ran
    ;;
esac
