# shellcheck shell=bash
# Reads .ci/shards and .ci/passed, for the scripts of this directory. They run in the root of the checkout.

# With these, a test does only a part of its work, or rewrites what it should compare.
unset JANGADA_PAGES JANGADA_STEPS "${!JANGADA_WRITE_@}"

# Prints "SECTION NAME WORD" for each class and program.
entries() {
  awk '/^\[/ {section = substr($1, 2, length($1) - 2)} /^[a-z]/ {for (i = 2; i <= NF; i++) print section, $1, $i}' .ci/shards
}

# names SECTION...
names() { entries | awk -v sections=" $* " 'index(sections, " " $1 " ") && !seen[$2]++ {print $2}'; }
section_of() { entries | awk -v name="$1" '$2 == name && !seen++ {print $1}'; }
classes_of() { entries | awk -v name="$1" '$2 == name && $3 ~ /Test$/ {print $3}'; }
programs_of() { entries | awk -v names=" $* " 'index(names, " " $2 " ") && $3 !~ /Test$/ {print $3}'; }

# Prints the commit at which a slice or shard last passed. Fails if there is none in the history of this checkout.
passed_at() {
  local commit
  commit=$(awk -v name="$1" '$1 == name {print $2}' .ci/passed)
  [ -n "$commit" ] && git merge-base --is-ancestor "$commit" HEAD 2>/dev/null && echo "$commit"
}

# ages SECTION...   Prints "NAME COMMITS" for each, the oldest first. For one that has not passed, COMMITS is "inf".
ages() {
  local name commit
  for name in $(names "$@"); do
    if commit=$(passed_at "$name"); then echo "$name $(git rev-list --count "$commit..HEAD")"; else echo "$name inf"; fi
  done | LC_ALL=C sort -s -k2,2gr
}

# Prints the commit that the checkout has, if nothing but .ci/passed differs from it.
clean_commit() {
  [ -z "$(git status --porcelain --untracked-files=normal -- . ':!.ci/passed' 2>&1)" ] && git rev-parse HEAD
}

# record_pass NAME COMMIT SECONDS
record_pass() {
  { grep -v "^$1 " .ci/passed; echo "$1 $2 $(date -u +%F) $(($3 / 60 + 1))min"; } | LC_ALL=C sort >target/passed.new &&
    mv target/passed.new .ci/passed
}
