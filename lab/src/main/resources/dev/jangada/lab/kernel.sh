# shellcheck shell=sh
# Runs the kernel of a KernelHost, in namespaces of its own, in which host0 leads to the other hosts. Arguments: FOLDER LAST-BYTE-OF-ITS-ADDRESS TURN
set -eu
folder=$1 number=$2 base=$1/root
ip address flush dev host0
ip tuntap add tap0 mode tap
ip link add guest type bridge
for link in host0 tap0; do ip link set $link master guest up; done
ip link set guest up
# The host's memory is a file in TMPDIR.
export TMPDIR="$folder/memory"
mkdir -p "$TMPDIR"
mount -t tmpfs tmpfs "$TMPDIR"
# Each system call of the host switches between two processes of the machine, which is much quicker on one processor.
processor=$(awk -v turn="$3" '/^Cpus_allowed_list/ { count = split($2, ends, /[-,]/); print ends[turn % count + 1] }' /proc/self/status)
# The kernel signals its whole process group when it halts, and wants a pipe for its console.
taskset -c "$processor" setsid "$base/usr/bin/linux.uml" \
  mem=2G "uml_dir=$TMPDIR" "ubd0=$folder/disk.img" root=/dev/ubda rootfstype=ext4 rw "hostfs=${folder%/*}/shared" \
  "vec0:transport=tap,ifname=tap0,depth=128,gro=1,mac=$(printf 02:00:00:00:01:%02x "$number")" con=null con0=null,fd:1 quiet audit=0 | cat
