# shellcheck shell=sh disable=SC2016 # Quoted programs are expanded by the shell that runs them.
# Tries to connect to other hosts, and prints those that do not answer. Arguments: ADDRESS PORT, for each of them.
while [ $# -gt 1 ]; do
  timeout 5 bash -c 'exec 3<>"/dev/tcp/$1/$2"' connect "$1" "$2" 2>/dev/null || echo "$1 $2" &
  shift 2
done
wait
echo end
