# shellcheck shell=sh disable=SC2154 # functions.sh sets state and verb
# Records how far a step of a repair has come on this host, and keeps the files that it changes. Arguments: STEP [PATH...]
step=$1
shift
# The old files under their own paths, and a list of all changed paths: "kept PATH" or "absent PATH", oldest first.
old=$state/old/$step list=$state/$step.files

exists() { [ -e "$1" ] || [ -L "$1" ]; }
is_listed() { grep -qsxF -e "kept $1" -e "absent $1" "$list"; }
is_in_new_directory() {
  above=${1%/*}
  [ -n "$above" ] && { grep -qsxF -e "absent $above" "$list" || is_in_new_directory "$above"; }
}
keep() {
  if is_listed "$1" || is_in_new_directory "$1"; then return 0; fi
  entry=absent
  if exists "$1"; then
    entry=kept
    (umask 077 && mkdir -p "$old${1%/*}")
    # What was kept of a directory's content is older than the directory, and stays.
    if [ -d "$1" ] && [ ! -L "$1" ]; then cp -anT -- "$1" "$old$1" || [ -d "$old$1" ]; else cp -aT --remove-destination -- "$1" "$old$1"; fi
    sync -f "$old${1%/*}"
  fi
  { [ ! -e "$list" ] || cat "$list"; printf '%s %s\n' $entry "$1"; } | save "$list"
}
make_directory() {
  [ -n "$1" ] && [ ! -d "$1" ] || return 0
  make_directory "${1%/*}"
  keep "$1"
  mkdir -m 755 -- "$1"
  relabel -- "$1"
}
# Arguments: kept|absent PATH
put_back() {
  if [ "$1" = absent ]; then
    rm -rf --one-file-system -- "$2"
  elif [ -d "$old$2" ] && [ ! -L "$old$2" ]; then
    cp -aT --remove-destination -- "$old$2" "$2"
  else
    # The kubelet ignores hidden files among the manifests.
    mkdir -p -- "${2%/*}/"
    cp -aT --remove-destination -- "$old$2" "${2%/*}/.jangada-put-back"
    sync -f "${2%/*}/"
    mv -fT -- "${2%/*}/.jangada-put-back" "$2"
  fi
}

case $verb in
  has-begun) answer [ -e "$state/$step.begun" ] ;;
  is-done) answer [ -e "$state/$step.done" ] ;;
  begin) save "$state/$step.begun" </dev/null ;;
  finish) save "$state/$step.done" </dev/null ;;
  make-place)
    make_directory "${1%/*}"
    keep "$1"
    ;;
  prepare)
    path=$1
    [ ! -L "$path" ] || path=$(readlink -m -- "$path")
    make_directory "${path%/*}"
    keep "$path"
    printf '%s\n' "$path"
    ;;
  has-original)
    path=$1
    [ ! -L "$path" ] || is_listed "$path" || path=$(readlink -m -- "$path")
    # A link that was kept leads to its target from its old place.
    if [ -L "$old$path" ]; then path=$(cd "${path%/*}/" && readlink -m -- "$(readlink -- "$old$path")"); fi
    if is_listed "$path" || is_in_new_directory "$path"; then path=$old$path; fi
    printf '%s\n' "$path"
    ;;
  remove)
    for path; do
      keep "$path"
      rm -rf --one-file-system -- "$path"
    done
    ;;
  put-back)
    # If the repair is resumed after this, later steps must run again too.
    rm -f "$state"/*.done
    [ -e "$list" ] || exit 0
    tac "$list" | while IFS= read -r line; do put_back "${line%% *}" "${line#* }"; done
    sync
    rm -f "$list"
    ;;
esac
