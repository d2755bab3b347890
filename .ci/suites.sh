# shellcheck shell=bash
# The suites of .ci/features and their results, for the scripts of this directory. They run in the root of the checkout.

# With these, a test does only a part of its work, or rewrites what it should compare.
unset JANGADA_PAGES JANGADA_STEPS "${!JANGADA_WRITE_@}"

# features [LEVEL]   Prints the features that have tests at that level, or at any.
features() { awk -v level="${1:-}" '/^[a-z]/ && (!level || $2 == level) && !seen[$1]++ {print $1}' .ci/features; }

# programs LEVEL [FEATURE]
programs() {
  awk -v level="$1" -v feature="${2:-}" '/^[a-z]/ && $2 == level && (!feature || $1 == feature) {for (i = 3; i <= NF; i++) print $i}' .ci/features
}

# tagged LEVEL   Prints JUnit's expression for the tests of a level. A method can have a later level than its class.
tagged() {
  case $1 in
    gate) echo 'gate & !release & !nightly' ;;
    release) echo 'release & !nightly' ;;
    nightly) echo nightly ;;
  esac
}

# sources_with TAG TAG   Prints the test classes that use both tags, each a regular expression.
# Naming them spares Maven a JVM in every other module. The summary fails if that leaves a test out.
sources_with() {
  find ./*/src/test/java ./*/*/src/test/java -name '*Test.java' | cut -c3- |
    xargs -r grep -lE "@Tag\(\"($1)\"\)" | xargs -r grep -lE "@Tag\(\"($2)\"\)" || true
}

# run_classes NAME EXPRESSION FILES [MAVEN_OPTION...]   Runs those tests of compiled classes that match JUnit's expression.
run_classes() {
  local name=$1 expression=$2 files=$3 goal=test
  shift 3
  # Only the tests of dist need the packages.
  ! grep -q '^dist/' <<<"$files" || goal=verify
  # shellcheck disable=SC2001 # for each line
  ./mvnw -B -Pscripted,compiled "$@" -am -pl "$(sed 's|/src/.*||' <<<"$files" | sort -u | paste -sd,)" \
    -Dgroups="$expression" -Dtest="$(sed 's|.*/src/test/java/||' <<<"$files" | paste -sd,)" \
    -Dtest.reports="surefire-reports/$name" -DtempDir="surefire-$name" "$goal" </dev/null
}

# Prints the directory for the results of the commit that is checked out.
# Fails if no pass would count for that commit: the checkout has changes, or it is not one of Git.
results_of_commit() {
  [ -e .git ] && [ -z "$(git status --porcelain --untracked-files=normal 2>&1)" ] && echo "test-results/$(git rev-parse HEAD)"
}
