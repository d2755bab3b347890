# shellcheck shell=sh
# Sends a file of etcd's log, whose end is mostly zeros. Argument: FILE
# What can be compressed is: the way may be slow. Else the zeros at the end stay here, and ten digits with the file's length are sent in the place
# of the ten bytes with which the output of gzip begins.
file=$1
if [ "$(head -c 1000000 -- "$file" | gzip -1 | wc -c)" -lt 700000 ]; then
  exec gzip -1 -n -c -- "$file"
fi
size=$(stat -L -c %s -- "$file") && printf '%010d' "$size" || exit
# Behind "end" there are only zeros.
begin=0 end=$size
while [ $((end - begin)) -gt 100000 ]; do
  middle=$(((begin + end) / 2))
  if [ "$(tail -c "+$((middle + 1))" -- "$file" | tr -d '\0' | head -c 1 | wc -c)" = 0 ]; then
    end=$middle
  else
    begin=$middle
  fi
done
exec head -c "$end" -- "$file"
