# shellcheck shell=sh disable=SC2013,SC2015,SC2086 # Lists are split into words; "A && B || C" means "unless both, C".
# Prints what this host is and how it does. It changes nothing. Without root's rights, files that only root can read are left out.
# It follows rancher.sh, and calls its function.
# Arguments: MARK, a random word, and the others of that function. A line "MARK NAME" begins each part of the output.
# Input: one line, after the first date. The second date was read between that line and its own arrival.
mark=$1
set -f
PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin:/opt/bin
LC_ALL=C
export PATH LC_ALL

part() { printf '\n%s %s\n' "$mark" "$1"; }
file() {
  if [ -r "$1" ]; then
    part "file $1"
    head -c 100000 <"$1"
  elif [ -e "$1" ]; then
    part "denied $1"
  fi
}
# Kubespray's wrappers start a container, so only real programs are asked for their version.
is_program() { [ "$(head -c 4 "$1" 2>/dev/null)" = "$(printf '\177ELF')" ]; }

part clock
date +%s.%N
read -r _ || :
date +%s.%N

part os
cat /etc/os-release 2>/dev/null || cat /usr/lib/os-release
part kernel
uname -rm
part uptime
cat /proc/uptime
part memory
head -n 3 /proc/meminfo

part addresses
sed -n -e '/|--/h' -e '/32 host LOCAL/{g;s/.*-- //p;}' /proc/net/fib_trie 2>/dev/null | sort -u
cut -d ' ' -f 1 /proc/net/if_inet6 2>/dev/null

part services
services=$(timeout 5 systemctl show -p Id -p LoadState -p ActiveState -p SubState -p UnitFileState -p MainPID -p NRestarts kubelet.service containerd.service docker.service crio.service \
  cri-dockerd.service etcd.service etcd-events.service k3s.service k3s-agent.service rke2-server.service rke2-agent.service 2>/dev/null)
printf '%s\n' "$services"
# The journals of services that have failed, and of an etcd that systemd has restarted: it may be between two exits.
for name in $(printf '%s\n\n' "$services" | sed -n -e '/./{H;d;}' -e x -e '/SubState=\(failed\|auto-restart\)/s/.*\nId=\([a-z0-9-]*\)\.service.*/\1/p' \
  -e '/NRestarts=[1-9]/s/.*\nId=\(etcd[a-z-]*\)\.service.*/\1/p'); do
  part "journal $name"
  timeout 3 journalctl --quiet --no-pager --output=cat --lines=200 --unit="$name.service" </dev/null 2>/dev/null | tail -c 30000
done
for name in kubelet containerd crio docker; do
  program=$(command -v "$name") && is_program "$program" || continue
  part "version $name"
  timeout 3 "$program" --version </dev/null 2>/dev/null
done

places='/ /var /var/lib/etcd /var/lib/etcd-events /var/lib/kubelet /var/lib/containerd /var/lib/docker /var/lib/containers'
installed=$(rancher "$@")
printf '%s\n' "$installed"
places="$places $(printf '%s\n' "$installed" | sed -n '/^DATA=/{s///p;q;}')"
for unit in etcd etcd-events; do
  files=$(timeout 5 systemctl show -p FragmentPath -p DropInPaths "$unit.service" 2>/dev/null | sed 's/^[^=]*=//')
  [ -n "$files" ] || continue
  # What systemd replaces in units. Source: systemd.unit(5), SPECIFIERS.
  specifiers="s/%[pN]/$unit/g; s/%n/$unit.service/g; s/%H/$(uname -n)/g"
  program=$(cat $files 2>/dev/null | sed -n 's/^ExecStart=[-@:+!]*\([^ ]*\).*/\1/p' | tail -n 1)
  [ -z "$program" ] || is_program "$program" || files="$files $program"
  files="$files $(cat $files 2>/dev/null | sed -n -e "$specifiers" -e 's/^EnvironmentFile=-\{0,1\}//p' -e 's/.*--env-file[= ]\([^ ]*\).*/\1/p')"
  for path in $files; do
    case $path in
      *.service | *.conf) file "$path" | sed "$specifiers" ;;
      *) file "$path" ;;
    esac
  done
  places="$places $(cat $files 2>/dev/null | sed -n 's/^ETCD_DATA_DIR=//p')"
done

# Processes count, not files. Source: proc_pid_stat(5): field 22 is the start time, in hundredths of a second since boot.
set +f
read -r now _ </proc/uptime
kubelet_flags=
for path in $(grep -lsxE 'etcd|kube-apiserver|kube-controller|kube-scheduler|kubelet' /proc/[0-9]*/comm); do
  pid=${path#/proc/}
  pid=${pid%/comm}
  { read -r name <"$path" && read -r _ _ state _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ started _ <"/proc/$pid/stat"; } 2>/dev/null || continue
  [ "$state" != Z ] || continue
  part "process $pid $name $((${now%.*} - started / 100))"
  case $name in
    kubelet) kubelet_flags=$(tr '\0' ' ' <"/proc/$pid/cmdline") ;;
    etcd)
      tr '\0' '\n' <"/proc/$pid/cmdline"
      part "variables $pid"
      tr '\0' '\n' <"/proc/$pid/environ" | grep '^ETCD_' | grep -v PASSWORD
      ;;
  esac 2>/dev/null
done

kubelet_flag() { printf '%s\n' "$kubelet_flags" | sed -n "s/.* --$1[= ]\([^ ]*\).*/\1/p"; }
manifests=$(kubelet_flag pod-manifest-path)
for path in "$(kubelet_flag config)" /etc/kubernetes/kubelet-config.yaml /var/lib/kubelet/config.yaml; do
  [ -n "$manifests" ] || manifests=$(sed -n 's/^staticPodPath: *["'\'']\{0,1\}\(\/[^"'\''[:space:]]*\).*/\1/p' "$path" 2>/dev/null)
done
manifests=${manifests:-/etc/kubernetes/manifests}
# kubelet reads every file there whose name does not begin with a dot.
for path in "${manifests%/}"/*; do
  [ -f "$path" ] && [ -r "$path" ] || continue
  part "manifest $path"
  head -c 100000 <"$path"
done
for name in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  # shellcheck disable=SC2012 # kubelet chooses these names, and they have no spaces.
  for path in $(ls -tL /var/log/pods/kube-system_"$name"-*/"$name"/*.log 2>/dev/null | head -n 2); do
    part "log $name $path"
    # The end of the log of a busy etcd may not show that it has started.
    head -c -30000 <"$path" | head -c 1000000 | grep -a -m 1 'ready to serve client requests'
    tail -c 30000 <"$path"
  done
done
set -f

part disks
existing=
for path in $places; do [ ! -e "$path" ] || existing="$existing $path"; done
df -B1 --output=file,size,avail,itotal,iavail,target $existing 2>/dev/null

# Certificates only, no keys. kubelet keeps old certificates beside the current one.
find -H /etc/kubernetes /etc/ssl/etcd /var/lib/kubelet/pki \
  \( -type f ! -name 'kubelet-*-[0-9][0-9][0-9][0-9]-*' -o -type l -name '*-current.pem' \) \
  \( -name '*.crt' -o -name '*.pem' -o -name '*.conf' -o -name '*.kubeconfig' \) ! -name '*-key.pem' \
  -exec sh -c 'mark=$1; shift
for path do
  if [ -r "$path" ]; then
    printf "\n%s certificates %s\n" "$mark" "$path"
    sed -n -e "/^-----BEGIN CERTIFICATE/,/^-----END CERTIFICATE/p" -e "s/^ *client-certificate-data: */data: /p" "$path"
  else
    printf "\n%s denied %s\n" "$mark" "$path"
  fi
done' sh "$mark" {} + 2>/dev/null
part end
