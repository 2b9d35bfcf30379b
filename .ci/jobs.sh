# shellcheck shell=bash disable=SC2034,SC2154
# The jobs of .ci/run, and thereby of the workflows. To add one, add a line to JOBS and a function job_NAME.
# On two cores, a job should take at most 20 minutes, and the group "landing" at most 60.

JOBS="\
quick            landing  the format, and the README's mvn verify
long             landing  static analysis, and the long tests, with the searches for the Raft's eight bugs
conformance      landing  the conformance suite, and Testcontainers
end-to-end       landing  the command line, the scripts, and the quick rows of the scoreboard
pages            landing  the documentation, and the report in a browser
builds           landing  sbt and Gradle builds, among them Play, specs2 and a multi-JVM spec
correct-clusters landing  the default search of three correct clustered applications, with three seeds
slow             nightly  the slowest long tests of the product
saved-schedules  nightly  the product's tests with the tag nightly, which mostly explain saved schedules
pekko            nightly  the adapter's long tests on Pekko
more-clusters    nightly  the default search of nine more correct clustered applications
mutants          nightly  the default search of ten correct programs, and of their mutants
kafka            nightly  the Kafka broker, and the order service
examples         nightly  the long tests of the other examples
libraries        nightly  the other tests in checks/: drivers, pools, caches and HTTP clients
newest-releases  nightly  a round trip through the newest release of each of about twenty libraries
reported-bugs    nightly  the tests of bugs in Akka, OpenDaylight and other projects
known-bugs       nightly  the searches for Akka's known bugs, in affected and fixed versions
maven-plugin     nightly  the Maven plugin's nested builds
ways-in          nightly  the table of the ways in, and the remaining builds
postgres         nightly  PostgreSQL: searches, repeatability and kills
newest-postgres  nightly  PostgreSQL's tests with its newest release
linux            nightly  the network inventory on real Linux, killed runs, and a full disk
doc-commands     nightly  all commands of the documentation
speed            nightly  the CPU time of typical commands, against a fixed commit
scoreboard-1     nightly  one half of the scoreboard
scoreboard-2     nightly  the other half"

LANDING_BUILDS=(gradle-guide sbt-guide sbt-multi-jvm sbt-play sbt-service sbt-specs2)

# The job "speed" compares with this commit. Only a full hash can be fetched into a shallow clone.
SPEED_BASELINE=d46b0db92f5b3e057a08f62804c6547f64d50f08

# The quick job runs the tests without the tag "long", but it does not build the modules in checks/.
LONG_TESTS=-Dtest.tier=long
ALL_TESTS='-Dtest.tier=any()|none()'

# Prints the suite of a test class. The last pattern matches any class, so no test can fall between the jobs.
suite_of() { # the path of a class file
    case $1 in
        checks/containers/*/ComposeTest.class) echo libraries ;;
        checks/conformance/* | checks/containers/* | checks/scoreboard/*) echo conformance ;;
        checks/known-bugs/* | checks/explanations/* | checks/opendaylight*) echo reported-bugs ;;
        checks/*) echo libraries ;;
        tools/bundles/pekko/*) echo pekko ;;
        examples/order-service/* | */KafkaTest.class) echo kafka ;;
        */RaftInvariantsTest.class) echo product ;;
        examples/* | */dev/heddle/examples/*) echo examples ;;
        tools/join/* | */DistributionTest.class | */GrowthTest.class | */HostileActorsTest.class) echo slow ;;
        */ReuseTest.class | */SuiteRunTest.class | */UpgradeTest.class | */WaitingTest.class) echo slow ;;
        */TestModeTest.class) echo slow ;;
        *) echo product ;;
    esac
}

# ---- the jobs that guard a landing ----

job_quick() {
    step "the format; mvn -N spotless:apply corrects it"
    maven -q -N spotless:check
    step "the quick tests ($(java -version 2>&1 | head -n 1))"
    maven_tests verify
}

job_long() {
    build
    step "the native libraries for PostgreSQL"
    extensions/services/postgres/build-libraries "$work" "$(uname -m)"
    # The profile "checks" selects the tags. The jobs saved-schedules and pekko run the rest of these two suites.
    run_suites 'product pekko'
}

job_conformance() {
    build
    run_suites conformance "$ALL_TESTS"
}

job_end_to_end() {
    build
    # All of these runs end before the optimizing compiler pays off.
    export HEDDLE_JAVA_OPTIONS=-XX:TieredStopAtLevel=1
    step "./heddle from another directory"
    (cd / && "$OLDPWD/heddle" --version)

    step "the command line and the scripts"
    in_parallel .ci/end-to-end 'checks/scoreboard/run quick' .ci/scripts .ci/benchmark-figures .ci/debugger-terminal \
        .ci/first-start
}

job_pages() {
    build
    export HEDDLE_JAVA_OPTIONS=-XX:TieredStopAtLevel=1
    step "the documentation and the report"
    in_parallel 'docs/site/check.js && node --test docs/site/check.test.js' .ci/page-tests
}

job_builds() {
    # These modules are not part of the common build, so suite_of never sees their classes.
    if find tools/{gradle-plugin,sbt-plugin,scala}/src -path '*/src/test/*' -type f | grep .; then
        echo "no job runs these tests; run them in job_builds of .ci/jobs.sh" >&2
        return 1
    fi
    build
    run_builds "${LANDING_BUILDS[@]}"
}

job_correct_clusters() {
    search_correct_clusters landing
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

# ---- the other jobs ----

job_more_clusters() {
    search_correct_clusters nightly
}

job_mutants() {
    build
    step "the searches"
    # The rate is that of all rows, so the script itself runs two at a time.
    checks/mutants/run --parallel 2
}

job_slow() {
    build
    run_suites slow "$LONG_TESTS"
}

job_saved_schedules() {
    build
    run_suites product '-Dtest.tier=long&nightly'
}

job_pekko() {
    build
    run_suites pekko "$LONG_TESTS"
}

job_kafka() {
    build
    run_suites kafka "$LONG_TESTS"
}

job_examples() {
    build
    run_suites examples "$LONG_TESTS"
}

job_libraries() {
    build
    run_suites libraries "$ALL_TESTS"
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
    run_suites reported-bugs "$ALL_TESTS"
}

job_known_bugs() {
    build
    step "the searches"
    checks/known-bugs/run
}

job_maven_plugin() {
    build
    step "the nested builds"
    maven -Pchecks -pl tools/maven-plugin -am -Dmaven.main.skip -DskipTests -Dinvoker.skip=false verify
}

job_ways_in() {
    local part parts remaining=()
    build
    parts=$(checks/ways-in/run --list)
    for part in $parts; do
        if [[ " ${LANDING_BUILDS[*]} " != *" $part "* ]]; then
            remaining+=("$part")
        fi
    done
    run_builds "${remaining[@]}"
}

job_postgres() {
    build
    step "searches, repeatability and kills"
    extensions/services/postgres/check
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

job_scoreboard_1() {
    build
    step "the searches"
    in_parallel 'checks/scoreboard/run 1/4' 'checks/scoreboard/run 2/4'
}

job_scoreboard_2() {
    build
    step "the searches"
    in_parallel 'checks/scoreboard/run 3/4' 'checks/scoreboard/run 4/4'
}
