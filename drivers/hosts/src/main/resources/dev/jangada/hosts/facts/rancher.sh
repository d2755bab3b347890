# shellcheck shell=sh
# Prints how k3s or RKE2 is installed on this host, in the parts of facts.sh; nothing if neither is. RancherSettings parses the files, which
# can hold the token. Without root's rights, only NAME is certain. The paths are listed in docs/design/platforms.md.
# Arguments: MARK, and the configuration file and data directory if they are not the default ones.
rancher() (
  set +f
  mark=$1
  show() {
    if [ -f "$2" ] && [ -r "$2" ]; then
      printf '\n%s %s %s\n' "$mark" "$1" "$2"
      head -c 100000 <"$2"
    fi
  }
  for name in rke2 k3s; do
    # The unit of a server comes first, because RKE2 installs that of an agent too.
    for unit in /etc/systemd/system/"$name".service /etc/systemd/system/"$name"-server.service \
      /usr/local/lib/systemd/system/"$name"-server.service /usr/lib/systemd/system/"$name".service \
      /usr/lib/systemd/system/"$name"-server.service /etc/init.d/"$name" /etc/systemd/system/"$name"-*.service \
      /usr/local/lib/systemd/system/"$name"-*.service /usr/lib/systemd/system/"$name"-*.service; do
      [ ! -f "$unit" ] || break
    done
    [ -f "$unit" ] || continue
    # It may be left from an earlier installation, on a node of kubeadm.
    ! timeout 5 systemctl -q is-enabled kubelet.service 2>/dev/null ||
      timeout 5 systemctl -q is-enabled "$name.service" "$name-server.service" "$name-agent.service" 2>/dev/null || continue
    config=${2:-/etc/rancher/$name/config.yaml} data=${3:-/var/lib/rancher/$name} service=${unit##*/}
    printf '\n%s rancher\nNAME=%s\nUNIT=%s\nCONFIG=%s\nDATA=%s\n' "$mark" "$name" "$unit" "$config" "$data"
    for path in db/etcd/config db/state.db tls; do [ ! -e "$data/server/$path" ] || echo "HAS=$path"; done
    set -- "$unit" /etc/systemd/system/"$service".d/*.conf
    for path; do show rancher-unit "$path"; done
    # OpenRC reads the first file.
    { echo "/etc/rancher/$name/$name.env" && cat "$@" 2>/dev/null | tr -d '\r' | sed -n "s/%[pN]/${service%.service}/g; s/^EnvironmentFile=-\{0,1\}//p"; } |
      while read -r path; do show rancher-environment "$path"; done
    for path in "$config" "$config".d/*; do show rancher-settings "$path"; done
    show file "$data/server/db/etcd/config"
    return
  done
)
