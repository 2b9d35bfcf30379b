# The builds beside the table: the guides to Gradle and sbt, and projects that Heddle must leave as they are.

printed_replay() { grep -o -m 1 "HEDDLE_SCHEDULE=.*${1:-}.*" "$log"; }

printed_sbt_command() { grep -o -m 1 "sbt '[^']*/$1 [^']*'" "$log"; }

# Prints the jars of a classpath, except Heddle's own and sbt's test interface, which has only one release.
libraries() { tr : '\n' | grep '\.jar$' | grep -v '/dev/heddle/\|/test-interface-1.0.jar' | sed 's|.*/||' | sort; }

check_maven_logging() {
    local heddle="<groupId>dev.heddle</groupId><artifactId>heddle-akka</artifactId><version>$version</version>"
    cp -R "$here/logging/." .
    with_release < "$here/logging/pom.xml" > pom.xml
    expect 0 'mvn -B -ntp test' 'Tests: succeeded 1, failed 0'
    write_class_path without
    # Of two versions at the same depth, Maven takes the first.
    sed -i "s|<!-- Heddle -->|<dependency>$heddle<scope>test</scope></dependency>|" pom.xml
    expect 0 'mvn -B -ntp test' 'Tests: succeeded 1, failed 0'
    write_class_path with
    expect_same_libraries
    expect 0 "mvn -B -ntp $goal:test -Dheddle.executions=5" '1 test, 5 schedules each: 1 passed'
}

check_sbt_logging() {
    local test="sbt test 'export Test/fullClasspath'"
    cp -R "$here/logging/"{build.sbt,src} .
    mkdir project
    cp "$here/build.properties" project
    expect 0 "$test" 'Tests: succeeded 1, failed 0'
    tail -n 1 "$log" > without
    add_sbt_plugin
    add_sbt_dependency
    expect 0 "$test" 'Tests: succeeded 1, failed 0'
    tail -n 1 "$log" > with
    expect_same_libraries
    expect 0 "sbt 'heddleTest -- -Dheddle.executions=5'" '1 test, 5 schedules each: 1 passed'
    local task
    for task in heddleTest heddleFuzz; do
        expect 1 "sbt -java-home '$("$root/.ci/older-jdk")' $task" 'is Java .*; run sbt with JDK 25'
    done
}

expect_same_libraries() {
    libraries < without > libraries-without
    libraries < with > libraries-with
    expect 0 'grep heddle-akka with && grep logback-classic-1.2.11 without && diff libraries-without libraries-with'
}

check_old_surefire() {
    cp -R "$here/old-surefire/." .
    with_release < "$here/old-surefire/pom.xml" > pom.xml
    expect 0 "mvn -B -ntp $goal:test -Dgroup=org.junit.jupiter -Dlibrary=junit-jupiter -Drelease=5.10.2" '1 passed'
    sed -i /jupiter/d src/test/java/WritesTest.java
    expect 1 "mvn -B -ntp $goal:test -Dgroup=junit -Dlibrary=junit -Drelease=3.8.2" 'WritesTest.* cannot be run'
    expect 1 'test -e written-for-real'
}

# Each goal deletes its earlier results, even if its JVM does not start.
check_maven_reports() {
    local broken='-Dheddle.jvmArguments=-Xmx1k' reports=target/heddle-reports
    maven_project
    arrange pass
    mkdir -p $reports target/heddle/test{,-2,-summary}
    earlier_results $reports/{TEST-{Shop,heddle.replay}.xml,{Shop,heddle.replay}.md} target/heddle/test{,-2,-summary}/summary.md
    expect 1 "mvn -B -ntp $goal:test $broken" 'Too small maximum heap'
    expect 1 "mvn -B -ntp $goal:replay -Dheddle.schedules=a.schedule $broken" 'Too small maximum heap'
    expect 1 "mvn -B -ntp $goal:fuzz -Dheddle.scenarios=Shop $broken" 'Too small maximum heap'
    expect 1 "grep -r 'an earlier run' $reports target/heddle"
    expect 0 "cat $reports/*.xml" 'name="Shop".* errors="1"' 'name="heddle.replay".* errors="1"'

    earlier_results target/heddle/test{,-summary}/summary.md
    echo 'class Broken {' > src/test/java/Broken.java
    expect 1 "mvn -B -ntp $goal:test" 'COMPILATION ERROR'
    expect 1 'find target/heddle -type f | grep .'
}

# The two guides use the oldest versions that docs/reference/build-tools.md promises.
check_gradle_guide() {
    require gradle 9.2.0
    cp -R "$here/guides/gradle/." .
    snippet guides/builds.md kotlin 1 | cat - "$here/guides/gradle/settings.gradle" > settings.gradle
    for file in */build.gradle*; do
        snippet guides/builds.md kotlin 2 | cat - "$here/guides/gradle/$file" > "$file"
    done
    mkdir empty
    { snippet guides/builds.md kotlin 2; echo 'repositories { mavenCentral() }'; } > empty/build.gradle
    printf 'org.gradle.%s\n' configuration-cache=true warning.mode=fail > gradle.properties

    expect 1 'gradle :jupiter:heddleTest' 'flaky: GreetingTest#races' 'It passes if' '2 tests completed, 1 failed'
    expect 1 'gradle :vintage:heddleTest' 'flaky: VisitsTest#races' 'It passes if' '1 test completed, 1 failed'
    expect 1 "$(printed_replay)" 'fails in its saved schedule'
    local once='gradle :empty:heddleTest :vintage:heddleTest -Dheddle.executions=1'
    expect 0 "$once" '1 test, in the default schedule: 1 passed'
    expect 0 "$once" '1 test, in the default schedule: 1 passed' 'Reusing configuration cache'
    expect 1 'gradle :empty:heddleTest' 'Heddle did not run any tests'
    expect 1 "HEDDLE_SEED=x $once" 'HEDDLE_SEED must be a number'
    expect 1 "$once -Pjunit=4.11" 'Unsupported version of junit'
    expect 1 'gradle :vintage:heddleTest -Dheddle.executons=1' 'did you mean -Dheddle.executions'
    expect 1 'gradle :vintage:heddleTest --tests VisitsTest.unknown' 'no test was checked'
    expect 0 "gradle :jupiter:test --tests '*.hasTheSettings'"
    expect 1 "JAVA_HOME='$("$root/.ci/older-jdk")' gradle --no-daemon help" 'is Java .*; run Gradle with JDK 25'

    mkdir -p vintage/src/main/java
    echo 'class App { public static void main(String[] a) throws Exception { Thread.sleep(9_000_000); } }' \
        > vintage/src/main/java/App.java
    expect 0 "$root/heddle init" 'wrote vintage/src/heddle/AppScenario.java' 'the service starts'

    earlier_results vintage/build/heddle/test/summary.md
    echo 'class Broken {' > vintage/src/test/java/Broken.java
    expect 1 'gradle :vintage:testClasses :vintage:heddleTest' 'Compilation failed'
    expect 1 'test -e vintage/build/heddle/test/summary.md'
}

check_sbt_guide() {
    cp -R "$here/guides/sbt/." .
    add_sbt_plugin
    echo sbt.version=1.9.0 > project/build.properties
    expect 1 'sbt heddleTest' 'flaky: GreetingSuite#races' 'It passes if' '2 tests, .*1 passed' '1 test, .*: 1 passed'
    expect 1 "$(printed_sbt_command heddleTest)" 'fails in its saved schedule'
    ! grep -q 'cannot find' "$log" || complain 'the replay has run in another project too'
    expect 0 "sbt 'heddleTest -Dheddle.executions=1 -- *settings*' heddleInit" \
        '1 test, in the default schedule: 1 passed' 'wrote empty/src/heddle/AppScenario.scala' 'the service starts'
    expect 1 "sbt 'heddleTest SlowSuite'" 'error. no test was checked'
    expect 1 "sbt 'heddleFuzz NotesScenario --seed 1 --executions 200'" 'client-assertions violated.*note is gone' \
        'n1 crashes'
    expect 0 "sbt 'heddleFuzz NoErrorsScenario --seed 1 --executions 2'" 'no violation'
}

check_sbt_service() {
    local example=$root/examples/scala-wallets scenario=src/heddle/wallets/MainScenario.scala
    cp -R "$example/"{build.sbt,schema.sql,src} .
    rm $scenario
    add_sbt_plugin
    expect 0 'sbt heddleInit' 'found Postgres at jdbc:postgresql://db:5432/wallets' '200  GET +/health' \
        'the service starts'
    cp "$example/$scenario" $scenario
    expect 1 "sbt 'heddleFuzz --seed 1 --executions 20 --keep'" 'no-money-lost violated' 'UPDATE wallets'
    expect 1 "$(printed_sbt_command heddleReplay)" 'no-money-lost violated'
    sed -i 's/add(connection, from/connection.setAutoCommit(false); &/; s/"done"/connection.commit(); &/' \
        src/main/scala/wallets/Main.scala
    expect 0 'sbt heddleReplay' 'schedule: (passed|shows no violation)'
}

check_sbt_example() {
    cp -R "$root/examples/scala-orders/." .
    with_release < "$root/examples/scala-orders/build.sbt" > build.sbt
    expect 0 'sbt +test' 'Passed: Total'
}

check_sbt_play() {
    local search="sbt 'heddleFuzz SeatScenario --seed 1 --executions 30'"
    cp -R "$here/play/." .
    add_sbt_plugin
    expect 1 "$search" 'sold-twice violated' 'IsFree'
    sed -i 's/seat ? IsFree/seat ? Book/; s/(seat ? Book).map(_ => /Future.successful(/' \
        app/controllers/SeatController.scala
    expect 0 "$search" 'no violation'
}

check_sbt_multi_jvm() {
    local search="sbt 'heddleTest --seed 1 --executions 20'"
    cp -R "$here/multi-jvm/." .
    add_sbt_plugin
    expect 1 "$search" 'flaky: shop.StockSpec#A stock must count what the shop has taken' 'in jvm3' \
        'It needs a delay of' '4 tests, .*3 passed'
    expect 1 "$(printed_sbt_command heddleTest)" 'fails in its saved schedule'
    sed -i 's/runOn(outlet)(count() should be(9))/runOn(outlet)(awaitAssert(count() should be(9)))/' \
        src/multi-jvm/scala/shop/StockSpec.scala
    expect 0 "$search" '4 tests, .*: 4 passed'
}

check_sbt_specs2() {
    local search="sbt 'heddleTest --seed 1 --executions 30'"
    cp -R "$here/specs2/." .
    add_sbt_plugin
    expect 1 "$search" 'flaky: CounterSpec#counts in the background' '3 tests, .*2 passed'
    expect 1 "$(printed_sbt_command heddleTest)" 'fails in its saved schedule'
    sed -i '/val sent/a Await.ready(sent, 1.minute)' src/test/scala/CounterSpec.scala
    expect 0 "$search" '3 tests, .*: 3 passed'
}

# Keeps a failure, renames a field of its command, rewrites the schedule, and fixes the bug.
follow_till() { # the source file, and the commands that search and keep, that replay, and that rewrite
    expect 1 "$2" 'overdrawn violated'
    sed -i s/cents/amount/ "$1"
    expect 1 "$3" 'overdrawn violated'
    expect 0 'grep -r "Withdraw.cents=" src/test/heddle'
    expect 1 "$4" 'overdrawn violated'
    expect 0 'grep -r "Withdraw.amount=" src/test/heddle && ! grep -r "Withdraw.cents=" src/test/heddle'
    sed -i 's/withdraw.amount/Math.min(balance, &)/' "$1"
    expect 0 "$3"
}

check_maven_rewrite() {
    local build="mvn -B -ntp test-compile $goal"
    maven_project
    arrange till
    follow_till src/test/java/Till.java "$build:fuzz -Dheddle.scenarios=Till -Dheddle.keep=true" "$build:replay" \
        "$build:replay -Dheddle.rewrite=true"
}

check_gradle_rewrite() {
    local results tests scenario
    require gradle 9.3.1
    way_gradle
    arrange till
    follow_till src/test/java/Till.java "HEDDLE_KEEP=true $scenario" "$scenario" "HEDDLE_REWRITE=true $scenario"
}

check_sbt_rewrite() {
    add_sbt_plugin
    echo 'scalaVersion := "2.13.18"; libraryDependencies += "com.typesafe.akka" %% "akka-actor" % "2.6.21"' > build.sbt
    mkdir -p src/heddle
    cp "$here/situations/till/Till.java" src/heddle
    follow_till src/heddle/Till.java "sbt 'heddleFuzz Till --keep'" 'sbt heddleReplay' "sbt 'heddleReplay --rewrite'"
}
