# shellcheck shell=sh
# Tells how far the newest procedure has come on this host: who runs it, whether it still holds the host, its plan, and its journal.
cd /var/lib/jangada/recovery 2>/dev/null || exit 0
{ read -r id _ <active; } 2>/dev/null || for id in [0-9]*; do :; done
[ -f "$id/plan.json" ] || exit 0
cat active 2>/dev/null || cat "$id/holder" 2>/dev/null || echo "$id ?"
if [ -e active ]; then echo held; else echo released; fi
tr -d '\n' <"$id/plan.json"
echo
tail -n 1000 "$id/journal.jsonl" 2>/dev/null || :
