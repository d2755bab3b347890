# shellcheck shell=sh disable=SC2016 # The quoted program is expanded by the shell that runs it.
# Passes heartbeats on to watchdog.sh. Each line of the input has the names of some watchdogs, separated by "|". Argument: SECONDS.
# Unlike a command line, the name of a process can be read even while that process hangs.
while names=$(timeout "$1" sh -c 'read -r line && echo "$line"'); do
  grep -slxE "$names" /proc/[0-9]*/comm | while IFS=/ read -r _ _ id _; do kill -WINCH "$id" 2>/dev/null; done
done
