# The table of the ways in against the situations. A situation is a directory of tests, which each way in runs unchanged.

columns=(pass failure 'nothing ran' unsupported 'never came up' interrupted)
declare -A cells
table_rows=()

# Each function below prepares the working directory, and sets these variables if their defaults in row do not fit:
#   tests, scenario   the commands that run the existing tests and the scenario NeverComesUp
#   endless           the command that runs the existing tests for ten minutes
#   codes             the expected exit codes, in the order of the columns
#   results           the directory of the summary; empty if there is none
#   nothing           the situations in which nothing runs

maven_project() { with_release < "$here/table/pom.xml" > pom.xml; }

# Sets the variables compile and CP, for the ways in without a build tool.
without_build_tool() {
    maven_project
    write_class_path class-path
    CP=$PWD/target/test-classes:$(< class-path)
    export CP
    compile='mkdir -p target/test-classes && find src -name "*.java" | xargs -r javac -cp $CP -d target/test-classes'
}

way_cli() {
    without_build_tool
    tests="$compile && $root/heddle test --classpath \$CP --scan target/test-classes --out $results"
    scenario="$compile && $root/heddle fuzz NeverComesUp --classpath \$CP --executions 10 --seed 1"
    endless="$tests --time 10m"
    codes=(0 10 2 13 2 130)
}

way_junit() {
    without_build_tool
    scenario="$compile && java -cp \$CP org.junit.platform.console.ConsoleLauncher execute --disable-ansi-colors"
    scenario+=' --details tree --scan-class-path target/test-classes'
    tests="grep -rL dev.heddle src | xargs -r sed -i 's/^class /@dev.heddle.junit.Simulated &/' && $scenario"
    results=
    # JUnit does not call Heddle for a disabled test.
    nothing=(idle)
}

way_maven() {
    maven_project
    tests="mvn -B -ntp $goal:test"
    scenario="mvn -B -ntp test-compile $goal:fuzz -Dheddle.scenarios=NeverComesUp -Dheddle.executions=10"
    endless="$tests -Dheddle.time=10m"
}

way_gradle() {
    snippet gradle.md kotlin 1 > settings.gradle
    { snippet gradle.md kotlin 2; with_release < "$here/table/build.gradle"; } > build.gradle
    tests='gradle heddleTest' scenario='gradle test' results=build/heddle/test
}

way_sbt() {
    add_sbt_plugin
    echo 'addSbtPlugin("com.github.sbt.junit" % "sbt-jupiter-interface" % "0.15.1")' > project/plugins.sbt
    { grep '^resolvers' project/heddle.sbt; with_release < "$here/table/build.sbt"; } > build.sbt
    tests='sbt heddleTest' scenario='sbt test'
    # Ctrl-C only cancels the task.
    codes[5]=1
}

way_action() {
    way_maven
    tests="RESULTS=\$(mktemp -d -p .) INPUT_VERSION=$version $root/tools/action/run test"
    scenario="INPUT_COMMAND='$scenario' $tests"
    endless="INPUT_TIME=10m $tests"
}

# Makes a situation the project's tests, and leaves a summary that the next run must not keep.
arrange() { # situation, or none
    rm -rf src target/test-classes
    mkdir -p src/test/java
    [ "$1" = none ] || cp "$here/situations/$1"/* src/test/java
    if [ -n "${results:-}" ]; then
        mkdir -p "$results"
        echo 'an earlier run' | tee "$results/summary.md" > "$results/index.html"
    fi
}

# Presses Ctrl-C once the tests run. The summary counts as output, because a build may end before it prints a line.
interrupt() { # as judge
    local job
    : > "$log"
    set -m
    bash -c "$2" >> "$log" 2>&1 < /dev/null &
    job=$!
    set +m
    until grep -Eq '\] 1 test, [1-9][0-9,]* schedule' "$log" || ! kill -0 $job 2> /dev/null; do sleep 0.2; done
    kill -INT -- -$job 2> /dev/null || true
    status=0
    wait $job || status=$?
    # A process that the shell has started may outlive it, and still has to report.
    while kill -0 -- -$job 2> /dev/null; do sleep 0.2; done
    [ ! -f "$results/summary.md" ] || cat "$results/summary.md" >> "$log"
    echo "Ctrl-C  $2"
    judge "$@"
}

cell() { # the index of the column, situation, expect or interrupt, command, patterns
    local before=$wrong key=$way/$1
    arrange "$2"
    "$3" "${codes[$1]}" "${@:4}"
    if [[ -n $results && $4 != "$scenario" ]] && grep -qs 'an earlier run' "$results"/{summary.md,index.html}; then
        complain "$4 has kept the summary of an earlier run"
    fi
    [[ ${cells[$key]:-} == *WRONG ]] || cells[$key]=$status
    [ "$wrong" = "$before" ] || cells[$key]="$status WRONG"
}

row() {
    local way=$1 tests scenario compile endless= results=target/heddle/test situation
    local codes=(0 1 1 1 1 130) nothing=(none disabled)
    "way_$way"
    table_rows+=("$way")
    cell 0 pass expect "$tests" '1 passed|1 tests successful'
    cell 1 failure expect "$tests" 'flaky: FlakyTest#races fails in'
    for situation in "${nothing[@]}"; do
        cell 2 "$situation" expect "$tests" 'no tests? (ran|was checked|were found)|checked nothing|did not run any tests'
    done
    cell 3 unsupported expect "$tests" 'UnsupportedTest#startsAProgram' 'accept-unsupported|acceptUnsupported'
    cell 4 never-came-up expect "$scenario" 'n1 did not come up in'
    cell 5 endless interrupt "${endless:-export HEDDLE_TIME=10m; $tests}" 'interrupted|its run did not finish'
}

print_table() {
    local way index
    [ ${#table_rows[@]} != 0 ] || return 0
    printf '\n%-8s' ''
    printf '%15s' "${columns[@]}"
    for way in "${table_rows[@]}"; do
        printf '\n%-8s' "$way"
        for index in "${!columns[@]}"; do printf '%15s' "${cells[$way/$index]}"; done
    done
    echo
}
