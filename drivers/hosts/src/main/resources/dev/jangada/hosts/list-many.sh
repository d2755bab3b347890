# shellcheck shell=sh
# Lists files, and directories down to a depth, on the same file system. What does not exist is left out. A link to a directory is
# followed if it is one of these paths. Arguments: FORMAT, then DEPTH PATH..., without the slash at the beginning.
cd / || exit
format=$1 end=0
shift
while [ $# -gt 0 ]; do
  if [ -d "$2" ]; then
    find -H "$2" -ignore_readdir_race -xdev -maxdepth "$1" -printf "$format" || end=1
  elif [ -e "$2" ] || [ -L "$2" ]; then
    find "$2" -maxdepth 0 -printf "$format" || end=1
  fi
  shift 2
done
exit $end
