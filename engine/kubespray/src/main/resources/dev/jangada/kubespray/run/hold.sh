# shellcheck shell=sh
# Holds this host for a run. Prints "taken", or "held" or "changed" and by whom. Ends with standard input, or when that was silent for too long:
# the machine that holds the host may be gone. The lock ends with this process.
# Arguments: FILE, the lock; HOLDER, who wants it; SEEN, who had it last when the run was planned; SECONDS, how long standard input may be silent.
file=$1
umask 077
command -v flock >/dev/null && exec 9>>"$file" || exit
flock -n 9
if [ $? = 1 ]; then
  echo "held $(head -n 1 "$file")"
  exit
fi
last=$(head -n 1 "$file")
if [ -n "$last" ] && [ "$last" != "$3" ]; then
  echo "changed $last"
  exit
fi
printf '%s\n' "$2" >"$file"
echo taken
while [ -n "$(timeout "$4" head -c 1)" ]; do :; done
