# shellcheck shell=bash disable=SC2034,SC2154
# The jobs of .ci/run, and thereby of the workflows. To add one, add a line to JOBS and a function job_NAME.

ENGINE='harness|invariants|minimizer|pipeline|raft-target'
RUNTIME='simulator|aspects'

# The columns are the name, the minutes on two cores, and the paths whose changes call for the job. Of the jobs of one
# path, a landing prefers the earlier ones.
JOBS="\
gate             12  .
tools            13  $ENGINE|$RUNTIME|extensions|tools|examples/protocols
core              6  $ENGINE|$RUNTIME
adapters          3  harness|$RUNTIME|tools/bundles
conformance       5  $RUNTIME|checks/(conformance|containers|scoreboard)|extensions/services/containers
extensions        8  extensions|simulator
end-to-end        3  .ci|heddle|pipeline|tools/(action|cli|common|release)|checks/benchmarks
pages             3  README.md|docs|pipeline/report
maven-plugin      3  tools/(maven-plugin|common|junit)
builds            9  tools/(common|junit|gradle-plugin|gradle-marker|sbt-plugin|scala)|checks/ways-in
correct-clusters  6  $RUNTIME|invariants|checks/correct-clusters
examples         10  examples|extensions/existing-tests
mutants-1        14  extensions/services/trials|checks/mutants
mutants-2        12  extensions/services/trials|checks/mutants
slow-tools        6  minimizer|pipeline|tools/(cli|common|join)|checks/explanation-files
slow-akka         5  aspects|tools/bundles/akka
pekko             7  aspects|tools/bundles
kafka            12  extensions/services/kafka|examples/order-service
postgres         13  extensions/services/(postgres|jdbc)
postgres-repeats 16  extensions/services/postgres
libraries         7  aspects/libraries|extensions/services|checks/(consensus|databases|embedded-servers|libraries|network)
more-clusters    16  aspects|checks/correct-clusters
reported-bugs     5  checks/(known-bugs|explanations|opendaylight.*)
known-bugs       10  checks/known-bugs
newest-releases   5  checks/newest-releases
newest-postgres  12  extensions/services/postgres
ways-in          11  checks/ways-in|tools/(action|sbt-plugin)|action.yml
linux             7  checks/network|.ci/kills
doc-commands     17  docs
speed            12  checks/benchmarks
scoreboard-1     13  checks/scoreboard
scoreboard-2     27  checks/scoreboard
scoreboard-3     24  checks/scoreboard
scoreboard-4     16  checks/scoreboard
edits            15  checks/edits|harness|pipeline
thread-kinds      7  checks/(thread-kinds|consensus)|harness|simulator/jvm"

MAIN_BUILDS=(gradle-guide sbt-guide sbt-multi-jvm sbt-play sbt-service sbt-specs2)

# The job "speed" compares with this commit. Only a full hash can be fetched into a shallow clone.
SPEED_BASELINE=d46b0db92f5b3e057a08f62804c6547f64d50f08

# The gate runs the tests without the tag "long", except for those in checks/.
LONG_TESTS=-Dtest.tier=long
SLOW_TESTS='-Dtest.tier=long&slow'
ALL_TESTS='-Dtest.tier=any()|none()'

# Prints the area of a module. The last pattern matches any module, so no test can fall between the jobs.
area_of() { # the path of a module
    case $1 in
        checks/conformance | checks/containers | checks/scoreboard) echo conformance ;;
        checks/known-bugs | checks/explanations | checks/opendaylight*) echo reported-bugs ;;
        checks/*) echo libraries ;;
        examples/order-service | extensions/services/kafka) echo kafka ;;
        examples/*) echo examples ;;
        extensions/*) echo extensions ;;
        tools/bundles/akka) echo akka ;;
        tools/bundles/pekko) echo pekko ;;
        tools/*) echo tools ;;
        *) echo core ;;
    esac
}

job_gate() {
    step "the format; mvn -N spotless:apply corrects it"
    maven -q -N spotless:check
    build
    step "the README's tests ($(java -version 2>&1 | head -n 1))"
    maven_tests verify -Dmaven.main.skip
    step "a nested build with the Maven plugin"
    run_nested_builds -Dinvoker.test=finds
    step "the quick rows of the scoreboard"
    checks/scoreboard/run quick
}

job_core() {
    build
    run_tests core "$LONG_TESTS"
}

# The profile "checks" selects the tags of this job and the next: all that the gate leaves out, except for "slow".
job_tools() {
    build
    run_tests tools
}

job_adapters() {
    build
    run_tests 'akka pekko'
}

job_slow_tools() {
    build
    run_tests tools "$SLOW_TESTS"
}

job_slow_akka() {
    build
    run_tests akka "$SLOW_TESTS"
}

job_pekko() {
    build
    run_tests pekko "$LONG_TESTS"
}

job_extensions() {
    build
    step "the native libraries for PostgreSQL"
    extensions/services/postgres/build-libraries "$work" "$(uname -m)"
    run_tests extensions "$LONG_TESTS"
}

job_conformance() {
    build
    run_tests conformance "$ALL_TESTS"
}

job_kafka() {
    build
    run_tests kafka "$LONG_TESTS"
}

job_examples() {
    build
    run_tests examples "$LONG_TESTS"
}

job_libraries() {
    build
    run_tests libraries "$ALL_TESTS"
}

job_end_to_end() {
    build
    # All of these runs end before the optimizing compiler pays off.
    export HEDDLE_JAVA_OPTIONS=-XX:TieredStopAtLevel=1
    step "./heddle from another directory"
    (cd / && "$OLDPWD/heddle" --version)

    step "the command line and the scripts"
    in_parallel .ci/end-to-end .ci/scripts .ci/benchmark-figures .ci/debugger-terminal .ci/first-start
}

job_pages() {
    build
    export HEDDLE_JAVA_OPTIONS=-XX:TieredStopAtLevel=1
    step "the documentation and the report"
    in_parallel 'docs/site/check.js && node --test docs/site/check.test.js' .ci/page-tests
}

job_builds() {
    # These modules are not part of the common build, so area_of never sees their classes.
    if find tools/{gradle-plugin,sbt-plugin,scala}/src -path '*/src/test/*' -type f | grep .; then
        echo "no job runs these tests; run them in job_builds of .ci/jobs.sh" >&2
        return 1
    fi
    build
    run_builds "${MAIN_BUILDS[@]}"
}

job_correct_clusters() {
    search_correct_clusters main
}

search_correct_clusters() { # a group of checks/correct-clusters/run
    local program programs seed commands=()
    build
    step "the searches"
    programs=$(checks/correct-clusters/run --list "$1")
    for program in $programs; do
        for seed in 1 2 3; do
            commands+=("checks/correct-clusters/run '$program' $seed")
        done
    done
    in_parallel "${commands[@]}"
}

job_more_clusters() {
    search_correct_clusters more
}

job_mutants_1() {
    build
    step "the searches"
    checks/mutants/run --parallel 2 '[A-G]*'
}

job_mutants_2() {
    build
    step "the searches"
    checks/mutants/run --parallel 2 '[!A-G]*'
}

job_newest_releases() {
    local libraries
    build
    step "the round trips; checks/newest-releases/run --raise raises their versions"
    mapfile -t libraries < <(checks/newest-releases/run --list)
    in_parallel "${libraries[@]/#/checks/newest-releases/run }"
}

job_reported_bugs() {
    build
    run_tests reported-bugs "$ALL_TESTS"
}

job_known_bugs() {
    build
    step "the searches"
    checks/known-bugs/run
}

job_maven_plugin() {
    build
    step "the nested builds"
    run_nested_builds
}

job_ways_in() {
    local part parts remaining=()
    build
    parts=$(checks/ways-in/run --list)
    for part in $parts; do
        if [[ " ${MAIN_BUILDS[*]} " != *" $part "* ]]; then
            remaining+=("$part")
        fi
    done
    run_builds "${remaining[@]}"
}

job_postgres() {
    build
    step "searches and kills"
    extensions/services/postgres/check mistakes kills
}

job_postgres_repeats() {
    build
    step "the same replies in four JVMs"
    extensions/services/postgres/check repeats
}

# The other jobs use the PostgreSQL of the distribution.
job_newest_postgres() {
    step "the newest PostgreSQL"
    # PostgreSQL's tests also need the C compiler.
    .ci/install-postgres
    install_from_conda_forge "$work/postgres" postgresql
    # Under root, the server runs as nobody, who must reach its programs.
    chmod 711 "$work"
    export HEDDLE_POSTGRES=$work/postgres/bin
    copy_sources "$work/sources-$job"
    cd "$work/sources-$job" || return
    step "the tests of $("$HEDDLE_POSTGRES/postgres" --version)"
    # Another major version of PostgreSQL takes other steps, so its explanations differ from the saved files. The tests
    # rewrite the files in this copy, and still check the cause that each explanation names.
    maven_tests -pl extensions/services/postgres -am "$ALL_TESTS" -Dmaven.test.failure.ignore -Dexplanations.renew \
        -Dtest='dev.heddle.lockstep.*Test,dev.heddle.postgres.*Test,dev.heddle.sql.*Test' \
        -Dsurefire.failIfNoSpecifiedTests=false test
}

job_linux() {
    build
    if ! command -v nft > /dev/null || ! command -v ip > /dev/null; then
        .ci/install-packages nftables iproute2
    fi
    # The inventory measures real timeouts, so nothing runs beside it.
    step "the network inventory"
    checks/network/run
    step "killed runs, a full disk and a shared cache"
    .ci/kills
}

job_doc_commands() {
    build
    step "all commands"
    docs/site/check.js --all
}

# Only reports its figures, because those of a shared machine vary too much for a threshold.
job_speed() {
    build
    step "the baseline, $SPEED_BASELINE"
    git cat-file -e "$SPEED_BASELINE" || git fetch -q --depth 1 origin "$SPEED_BASELINE"
    mkdir "$work/baseline"
    git archive "$SPEED_BASELINE" | tar -x -C "$work/baseline"
    (cd "$work/baseline" && maven -q -DskipTests -pl tools/cli,examples/existing-tests,examples/web-shop -am package)
    step "the workloads"
    checks/benchmarks/run --against "$work/baseline" 3 raft replay test
    checks/benchmarks/run --against "$work/baseline" 1 shop raft-minute
}

job_scoreboard_1() { search_scoreboard 1/8 5/8; }
# The shard 6/16 has the slowest row, so it gets a core to itself.
job_scoreboard_2() { search_scoreboard 6/16 2/8 14/16; }
job_scoreboard_3() { search_scoreboard 3/8 7/8; }
job_scoreboard_4() { search_scoreboard 4/8 8/8; }

search_scoreboard() { # shards
    build
    step "the searches"
    in_parallel "${@/#/checks/scoreboard/run }"
}

job_edits() {
    build
    step "the replays after each edit"
    checks/edits/run --parallel 2
}

job_thread_kinds() {
    local parts
    build
    step "the executions with both kinds of thread"
    mapfile -t parts < <(checks/thread-kinds/run --list)
    in_parallel "${parts[@]/#/checks/thread-kinds/run }"
}
