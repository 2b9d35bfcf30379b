package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.search.watchdog.Watchdog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junitpioneer.jupiter.SetSystemProperty;

/** Hostile actors and scenarios, each with its exit code (see {@link Verdict}) and the beginning of the report. */
@SetSystemProperty(key = Watchdog.PROPERTY, value = "4s")
@Tag("long")
@Tag("slow")
class HostileActorsTest {
    private static final int NAME_WIDTH = 46;
    private static final int WIDTH = 108;

    private static final String ACTORS = """
            exits by reference                            13  n tried to exit the JVM (at HostileActors.lambda$processes
            halts by reference                            13  n tried to exit the JVM (at HostileActors.lambda$processes
            interrupts all threads                        0
            interrupts its thread group                   0
            takes away the class loader                   0
            opens a UDP socket                            0
            starts threads without end                    0
            enters a monitor that a thread holds          14  a handler or shutdown hook of n is blocked indefinitely at
            sleeps for ever                               0
            sleeps for no time                            0
            sleeps for a negative time                    10  n threw IllegalArgumentException: timeout value is negativ
            sleeps in a monitor                           0
            notifies without a monitor                    10  n threw IllegalMonitorStateException: current thread is no
            loads a class whose initializer fails         10  n threw ExceptionInInitializerError, caused by NumberForma
            loads a class whose initializer waits         14  a handler or shutdown hook of n is blocked indefinitely at
            loads a class whose initializer exits         13  n tried to exit the JVM (at HostileActors$Exiting.<clinit>
            sends null                                    10  n threw akka.actor.InvalidMessageException: Message sent f
            sends a list that contains itself             0
            sends two lists that contain each other       0
            sends a list without end                      0
            sends an iterable without end                 0
            sends a deep chain                            0
            sends a message that changes in toString      0
            changes a message after sending it            0
            sends itself                                  0
            sends a thread                                0
            sends without end                             13  one step created 200000 messages, timers and tasks; the la
            answers each message with two                 0
            answers with control characters               0
            sets a timer in the past                      0
            sets a timer in a million years               10  n threw ArithmeticException: long overflow in HostileActor
            sets a timer of more than a long              10  n threw ArithmeticException: long overflow in HostileActor
            sets a timer in 300 days                      10  n threw IllegalArgumentException: Task scheduled with [259
            sets a timer of 200 days                      0
            sets a timer of no time without end           0
            repeats a timer each nanosecond               0
            repeats a timer of no time                    10  n threw IllegalArgumentException: the timer period must be
            has a receive timeout of a nanosecond         0
            sets a million timers                         13  one step created 200000 messages, timers and tasks; the la
            throws without a message                      10  n threw IllegalStateException in HostileActors.exceptions
            throws without a stack                        10  n threw HostileActors$Bare: bare (no stack trace)
            throws what cannot be logged                  10  n threw HostileActors$Mute, whose methods throw IllegalSta
            throws two exceptions that cause each other   10  n threw Exception: first in HostileActors.exceptions, caus
            throws an identity                            10  n threw IllegalStateException: lost Object in HostileActor
            throws many suppressed                        10  n threw Exception: all in HostileActors.exceptions
            throws a checked exception                    10  n threw java.io.IOException: disk full in HostileActors.ex
            throws across lines                           10  n threw IllegalStateException: first line second line at t
            catches its endless recursion                 0
            asserts                                       10  n threw AssertionError: impossible in HostileActors.except
            uses its context in a future                  0
            pipes a future that never completes           0
            creates children without end                  0
            nests a thousand children                     0
            restarts a child without end                  10  n/$a threw IllegalStateException: again in HostileActors$R
            creates an actor with new                     10  n threw akka.actor.ActorInitializationException: You canno
            creates two children of one name              10  n threw akka.actor.InvalidActorNameException: actor name [
            creates a child with a wrong constructor      10  n threw IllegalArgumentException: no matching constructor
            kills all actors                              0
            kills system actors                           0
            kills the guardian                            13  n/user terminated the actor system, which it shares with t
            stops its guardian                            13  n terminated the actor system, which it shares with the ot
            shuts the system down                         13  n terminated the actor system, which it shares with the ot
            forgets how to behave                         10  n threw NullPointerException: Cannot invoke "akka.actor.Ab
            stashes one message twice                     13  n handled 10000 stashed or replayed messages in one step;
            watches for another message twice             10  n threw IllegalStateException: Watch(Actor[akka://heddle/u
            """;

    private static final String SCENARIOS = """
            a property changes the state                  10  counter has list=[], count=101
            a property sends a message                    2   the scenario sent a message from outside a node; use clien
            a property loops                              13  a handler has been running for 4 s
            a property sleeps for a day                   0
            a property calls itself                       2   the property p threw StackOverflowError (at HostileScenari
            a property asserts                            2   the property p threw AssertionError: expected 1 (at Hostil
            a property has no name                        2   a property has no name; the first argument of always, neve
            a property has a strange name                 10  counter has list=[], count=2
            a ready made property is given twice          2   two properties are named 'no-dead-letters'; names must be
            an optional property needs more time          2   the property 'no-progress' needs a longer recovery phase t
            a memory cannot be created                    2   the property p threw IllegalStateException: no memory (at
            a command has control characters              10  counter has list=[], count=2
            a command has odd values                      10  counter has list=[], count=2
            a command has two million characters          2   a command cannot be written to schedules: it has 2000000 c
            a command calls itself                        2   a command for counter threw StackOverflowError (at Hostile
            a million clients                             0
            two billion commands                          0
            a recovery phase of 1000 years                2   recoversWithin must be between 0 and 2^31 ms, was PT876000
            a share of 5                                  2   the fraction of executions with a recovery phase must be a
            a negative weight                             2   the weight of crash must be 0 or more, was -1.0
            a weight that is no number                    2   the weight of crash must be 0 or more, was NaN
            a negative clock skew                         2   the maximum clock skew must be between 0 and 1 day, was PT
            a configuration that cannot be read           2   Akka's configuration cannot be read: String: 1: expecting
            a configuration nested 20,000 deep            2   Akka's configuration cannot be read: it is nested too deep
            a dispatcher with threads                     0
            a process ends at once                        2   the application on n2 exited immediately; start its actor
            a process ends after its work                 0
            a node is null                                2   a node in the scenario is null; create it before Scenario.
            a node has a line break                       2   invalid node name 'a b'; use letters, digits, '.', '_' and
            an actor is created too early                 2   HostileScenarios.chosen threw akka.actor.ActorInitializati
            an actor is used twice                        0
            a first message is null                       2   receivesFirst of counter returned null
            a thousand nodes                              0
            a state is null                               10  n is null
            a state never ends                            10  n is HostileScenarios.lambda
            a state contains itself                       10  n is […]
            """;

    @Test
    void eachActorHasItsVerdict() throws Exception {
        assertEquals(cut(ACTORS), verdicts("HostileActors", ACTORS));
    }

    @Test
    void eachScenarioHasItsVerdict() throws Exception {
        assertEquals(cut(SCENARIOS), verdicts("HostileScenarios", SCENARIOS));
    }

    private static String verdicts(String scenario, String expected) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            List<Future<String>> lines = new ArrayList<>();
            for (String line : expected.lines().toList()) {
                String name = line.substring(0, NAME_WIDTH).trim();
                lines.add(threads.submit(() -> verdict(scenario, name)));
            }
            StringBuilder actual = new StringBuilder();
            for (Future<String> line : lines) {
                actual.append(line.get()).append('\n');
            }
            return cut(actual.toString());
        } finally {
            threads.shutdownNow();
        }
    }

    private static String verdict(String scenario, String name) throws Exception {
        Verdict verdict = Verdict.of(scenario, Map.of("case", name));
        String report = verdict.report()
                .replaceAll("\\R", " ")
                .replaceAll("(dev\\.heddle\\.scenarios|java\\.lang)\\.", "");
        return String.format("%-" + NAME_WIDTH + "s%-3d %s", name, verdict.exitCode(), report);
    }

    /** Keeps the beginning of each line. The expected lines are cut too, because their translation is longer. */
    private static String cut(String lines) {
        return lines.lines().map(line -> line.substring(0, Math.min(WIDTH, line.length())).stripTrailing() + "\n")
                .collect(Collectors.joining());
    }
}
