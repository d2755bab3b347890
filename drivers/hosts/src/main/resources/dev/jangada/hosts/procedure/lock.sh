# shellcheck shell=sh disable=SC2154 # functions.sh comes first, and sets the shared variables.
# Locks this host against other procedures. Arguments of "take" and "take-again": PLAN PATTERN. "take-again" first removes the lock of another
# procedure, if the plan of that one matches PATTERN or is missing.
active=$place/active
holder() { { read -r id _ <"$active"; } 2>/dev/null && echo "$id"; }
is_taken() { [ "$(cat "$active" 2>/dev/null)" = "$run $who" ]; }
is_free() { [ ! -e "$active" ] || [ "$(holder)" = "$run" ]; }
is_protected() { [ -f "$place/$(holder)/plan.json" ] && ! grep -qE -e "$1" "$place/$(holder)/plan.json"; }
case $verb in
  is-taken) answer is_taken ;;
  is-free) answer is_free ;;
  take | take-again)
    rm -f "$state/released"
    ! is_taken || exit 0
    umask 077
    [ -e "$state/plan.json" ] || printf '%s\n' "$1" | save "$state/plan.json"
    # The other procedure has ended without this host.
    [ "$verb" = take ] || is_protected "$2" || rm -f "$active"
    echo "$run $who" | save "$state/holder"
    # Of several at the same time, only one can make the link.
    ln "$state/holder" "$active" 2>/dev/null || {
      is_free || { echo "another procedure has locked this host: $(cat "$active")" >&2; exit 1; }
      # Another machine has begun this procedure.
      mv -f "$state/holder" "$active"
    }
    ;;
  is-released) answer [ -e "$state/released" ] ;;
  release)
    # Keeps the name of its holder for the report.
    ! is_free || mv -f "$active" "$state/holder" 2>/dev/null || rm -f "$active"
    : >"$state/released"
    ;;
esac
