# shellcheck shell=bash disable=SC2154
# The steps that jobs share. .ci/run sources this file, and sets "job" and the temporary directory "work".

minutes() { printf '%d:%02d' $(($1 / 60)) $(($1 % 60)); }
step() { printf '\n==== %s %s: %s\n' "$(minutes $SECONDS)" "$job" "$*"; }
maven() { mvn -B -ntp -Dstyle.color=never "$@"; }

# Prints the names and modification times, because the launchers also decide by these times whether to rebuild.
list_sources() {
    # A Java package may be called "target", so only the directories beside a POM are left out.
    find . -type d -name target -exec test -e '{}/../pom.xml' ';' -prune \
        -o '(' -name .git -o -name .heddle -o -name node_modules ')' -prune \
        -o -type f '(' -path '*/src/*' -o -path './.mvn/*' -o -name pom.xml ')' -printf '%p %T@\n' | sort
}

# Prints the stamp of a build. It covers the test classes, as the tests of a cleaned module would otherwise be left out.
checksum_of_sources() {
    {
        list_sources
        # There are no test classes before the first build.
        test_classes 2> /dev/null || true
    } | sort | cksum
}

# Compiles all modules and their tests with warnings as errors, unless these sources have been built so already.
build() {
    local checksum sources stamp=target/ci-sources.cksum
    if [ -e "$work/build-unfinished" ]; then
        echo "the build failed in an earlier job" >&2
        return 1
    fi
    .ci/install-postgres
    checksum=$(checksum_of_sources)
    if ! grep -qsx "$checksum" $stamp; then
        step "the build, with static analysis"
        touch "$work/build-unfinished"
        sources=$(list_sources)
        maven -q -Plint,checks -DskipTests clean verify
        rm "$work/build-unfinished"
        mkdir -p target
        # A source that was edited during the build may not have been compiled.
        if [ "$sources" = "$(list_sources)" ]; then
            checksum_of_sources > $stamp
        fi
    fi
    # Tells the launchers that their jars are up to date, so that nothing is rebuilt beside running commands.
    mkdir -p .heddle
    touch .heddle/built
    touch -c tools/cli/target/heddle-join.jar checks/benchmarks/target/*.jar
}

# Copies the checkout without the results of builds.
copy_sources() { # a directory
    mkdir -p "$1"
    tar -c --exclude=.git --exclude=.heddle --exclude=node_modules \
        --exclude-from=<(find . -name pom.xml -printf '%h/target\n') . | tar -x -C "$1"
}

install_from_conda_forge() { # a new directory, a package
    if ! command -v micromamba > /dev/null; then
        echo "cannot install $2; put micromamba on the PATH" >&2
        return 1
    fi
    micromamba create -q -y -p "$1" --override-channels -c conda-forge "$2"
}

# Runs Maven, and fails unless it ran tests and all of them passed.
maven_tests() { # arguments
    touch "$work/tests-started"
    maven "$@"
    .ci/count-tests "$work/tests-started" | tee -a "$work/test-counts"
}

# Prints the class files that Surefire takes for tests by default.
test_classes() {
    find {*,*/*,*/*/*}/target/test-classes -not -name '*$*' \
        '(' -name 'Test*.class' -o -name '*Test.class' -o -name '*Tests.class' -o -name '*TestCase.class' ')'
}

# Runs the tests of the modules that area_of assigns to some areas.
run_tests() { # the areas, separated by spaces; options for Maven
    local class modules
    step "the tests of: $1"
    for class in $(test_classes); do
        if [[ " $1 " == *" $(area_of "${class%%/target/*}") "* ]]; then
            echo "$class"
        fi
    done > "$work/classes"
    if [ ! -s "$work/classes" ]; then
        echo "no test class belongs to '$1'; correct area_of in .ci/jobs.sh" >&2
        return 1
    fi
    modules=$(sed 's|/target/test-classes/.*||' "$work/classes" | sort -u | paste -s -d ,)
    sed 's|.*/target/test-classes/||' "$work/classes" > "$work/includes"
    # More modules run at once than there are cores, as some tests wait. Failures are counted at the end, so that they
    # do not keep the dependent modules from being tested.
    maven_tests -T 1.5C -Pchecks -pl "$modules" -am -Dmaven.main.skip -Dinvoker.skip -Dmaven.test.failure.ignore \
        -Dsurefire.includesFile="$work/includes" "${@:2}" verify
}

# Builds the projects in tools/maven-plugin/src/it.
run_nested_builds() { # options for Maven
    maven -q -Pchecks -pl tools/maven-plugin -am -Dmaven.main.skip -DskipTests -Dinvoker.skip=false "$@" verify
}

# Runs commands that use one core each, two at a time, and prints the output of each when it ends.
in_parallel() { # commands
    if [ $# = 0 ]; then
        echo "no commands to run" >&2
        return 1
    fi
    # Unlike "&", xargs does not make the commands ignore Ctrl-C, which some of them test.
    # shellcheck disable=SC2016
    printf '%s\0' "$@" | xargs -0 -n 1 -P 2 bash -c '
        outcome=passed
        output=$(bash -c "$0" 2>&1) || outcome=FAILED
        printf "\n---- %s in %d s: %s\n%s\n" $outcome $SECONDS "$0" "$output"
        [ $outcome = passed ]'
}

# Prints the ends of the commands that have failed in parallel, or else the end of the job's output.
describe_failure() { # a file with that output
    printf '\n==== %s has failed\n' "$job"
    if grep -q '^---- FAILED in ' "$1"; then
        awk '/^(----|====) / { shown = /^---- FAILED in / } shown' "$1" | tail -n 40
    else
        tail -n 40 "$1"
    fi
}

# Runs parts of checks/ways-in/run, which share one Maven repository with Heddle's artifacts.
run_builds() { # parts
    local repository=$work/repository version part commands=()
    if [ ! -d "$repository" ]; then
        step "the plugins for Maven, Gradle and sbt"
        maven -q deploy -Pgradle,sbt -am -Dmaven.test.skip -Dmaven.install.skip \
            -pl tools/maven-plugin,tools/gradle-plugin,tools/gradle-marker,tools/sbt-plugin,tools/scala,extensions/services/kafka \
            -DaltDeploymentRepository="heddle::file:$repository"
    fi
    version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml)
    for part; do
        commands+=("checks/ways-in/run --from '$repository' $version $part")
    done
    step "$*"
    in_parallel "${commands[@]}"
}
