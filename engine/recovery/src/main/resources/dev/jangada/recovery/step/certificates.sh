# shellcheck shell=sh disable=SC2015,SC2154 # "A && B || C" means "unless both, C"; functions.sh comes first, and sets the shared variables.
# Remembers which certificates and keys of a host are replaced, and puts them back. Argument: the time that names what is kept; for "note" also
# the paths.
kept=.before-restore-$1 list=$state/certificates
shift
each_kept() {
  [ ! -e "$list" ] || while IFS= read -r path; do
    before=${path%/*}/$kept/${path##*/}
    [ ! -e "$before" ] || "$@"
  done <"$list"
}
put_back() {
  replace_trusted "$path" "$before"
  mv -fT "$before" "$path"
  rmdir "${before%/*}" 2>/dev/null || :
}
echo_directory() { echo "${before%/*}"; }
is_used() { [ ! -e "$list" ] || [ -e "$state/certificates-used" ]; }
# kubelet on workers and the etcd for events keep running, and have read the old certificates.
restart_readers() {
  for unit in kubelet.service etcd-events.service; do
    is_held $unit || systemctl try-restart --no-block $unit 2>/dev/null || :
  done
}
# Kubespray copies etcd's CA to the trust store of the system. That copy is replaced in place, because the system would also trust a CA in a
# directory beside it. Arguments: OLD_FILE NEW_FILE
replace_trusted() {
  for anchor in /usr/local/share/ca-certificates/etcd-ca.crt /etc/pki/ca-trust/source/anchors/etcd-ca.crt /etc/ssl/certs/etcd-ca.pem \
    /etc/pki/trust/anchors/etcd-ca.pem; do
    [ -f "$anchor" ] && [ ! -L "$anchor" ] || continue
    case $(cat "$anchor") in "$(cat "$1")" | "$(cat "$2")") ;; *) continue ;; esac
    cp -p "$anchor" "$anchor.new"
    save "$anchor" <"$2"
    if command -v update-ca-certificates; then
      update-ca-certificates
    elif command -v update-ca-trust; then
      update-ca-trust extract
    fi >/dev/null
  done
}
trust_restored() { replace_trusted "$before" "$path"; }

case $verb in
  is-used) answer is_used ;;
  note)
    rm -f "$state/certificates-used"
    # After an interruption, some of them are replaced already.
    { [ ! -e "$list" ] || cat "$list"; printf '%s\n' "$@"; } | sort -u | save "$list"
    ;;
  use)
    each_kept trust_restored
    restart_readers
    : >"$state/certificates-used"
    ;;
  put-back)
    [ -e "$list" ] || exit 0
    each_kept put_back
    restart_readers
    ;;
  old-data) each_kept echo_directory | sort -u ;;
esac
