package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.cli.TestCommandTest;
import dev.heddle.loading.BundledJars;
import dev.heddle.runner.process.ExitCode;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A search finds races and narrow windows without a property for them, and says what it has not covered. */
@Tag("long")
class SilentMistakesTest {
    static final String CLUSTER = BundledJars.unpack("cluster", BundledJars.AKKA).stream().map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));

    @TempDir
    private Path out;

    private String fuzz(String scenario, int exit, String options) {
        CliRun run = CliRun.fuzzCase("SilentMistakes#" + scenario, out,
                "--no-minimize --executions 60 --classpath " + CLUSTER + options);
        assertEquals(exit, run.exit(), run::toString);
        return run.out().replaceAll("SilentMistakes.java:\\d+", "_");
    }

    private static void expect(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), part + " in " + text));
    }

    private void finds(String scenario, String... parts) {
        expect(fuzz(scenario, ExitCode.VIOLATION, ""), parts);
    }

    private String passes(String scenario) {
        return fuzz(scenario, ExitCode.OK, "");
    }

    @Test
    void aFutureInTheStateOfItsActorIsARace() {
        finds("actorField", "no-data-race", "the actor's field SilentMistakes$Desk.count", "    at dev.heddle.cases.");
        finds("scalaBuffer", "an ArrayBuffer (created at _)", "desk calls addOne at _");
    }

    @Test
    void aFutureInTheContextOfItsActorIsARace() {
        finds("lateSender", "ActorContext", "a task of desk calls sender at _");
        finds("typedContext", "ActorContext");
        passes("awaitedSender");
    }

    @Test
    void anHttpServiceHasNoRaces() {
        passes("httpService");
    }

    @Test
    void aStandInHasNoRaces() {
        passes("fake");
        passes("slowStandIn");
        expect(fuzz("slowStandIn", ExitCode.VIOLATION, " --bug callback"), "Desk.count");
    }

    @Test
    void aRaceOnAPlainFieldIsAQuestionAndFailsOnlyOnRequest(@TempDir Path resources) throws IOException {
        String asked = fuzz("plainField", ExitCode.INCONCLUSIVE, "");
        List<String> lines = asked.lines().filter(line -> line.contains(".accepts(")).toList();
        assertEquals(1, lines.size(), asked);
        try (Stream<Path> pages = Files.find(out, 2, (file, attributes) -> file.endsWith("index.html"))) {
            expect(Files.readString(pages.findAny().orElseThrow()), "<li data-outcome=\"question\">");
        }
        expect(lines.get(0), ".accepts(\"no-data-race on SilentMistakes$Statistics.requests\")");
        fuzz("plainField", ExitCode.OK, " --accept " + Files.write(resources.resolve("list.txt"), lines));

        Files.writeString(resources.resolve("heddle.properties"), "failOnRaces = all");
        expect(fuzz("plainField", ExitCode.VIOLATION, " --classpath " + resources), "no-data-race");
    }

    @Test
    void aFieldThatALibraryAddsToAnActorIsNotItsState() {
        assertFalse(passes("libraryField").contains("data race"));
    }

    @Test
    void oneRaceCanBeAccepted(@TempDir Path resources) throws IOException {
        finds("actorField", "add acceptRaces=SilentMistakes$Desk.count to heddle.properties");
        Files.writeString(resources.resolve("heddle.properties"), "acceptRaces = SilentMistakes$Desk.count");

        expect(fuzz("actorField", ExitCode.OK, " --classpath " + resources), "accepted data race: the actor's field");
        expect(fuzz("scalaBuffer", ExitCode.VIOLATION, " --classpath " + resources), "no-data-race");
    }

    @Test
    void anActorMovesBetweenThreads() {
        finds("threadLocal", "IllegalStateException");
        finds("keptLock", "IllegalStateException");
    }

    @Test
    void timersMessagesAndConnectionsCanLeak() {
        finds("leakedTimers", "periodic timers created at _");
        finds("leakedMessages", "24 messages waiting for");
        finds("leakedConnections", "connections created at _");
    }

    @Test
    void thingsThatExpireOrAreBoundedAreNoLeak() {
        for (String scenario : List.of("expiringChildren", "checkedExpiringChildren", "probedChildren",
                "boundedChildren")) {
            String output = passes(scenario);
            assertFalse(output.replace("no-leaks held", "").contains("leak"), output);
        }
    }

    @Test
    void aPropertyTurnsALeakIntoAViolation() {
        finds("lateLeak", "24 threads created at _");
        finds("forbiddenLeak", "no-leaks violated by desk", "PerRequest actors created at _");
    }

    @Test
    void leaksAreNotMentionedWithoutTheProperty() {
        String output = passes("uncheckedLeak");
        assertFalse(output.contains("leak"), output);
    }

    @Test
    void propertiesSeeChildren() {
        finds("visibleChildren", "childless violated");
    }

    @Test
    void aCommandMeetsAnIdleTimeout() {
        finds("idleWindow", "IllegalStateException");
    }

    @Test
    void tooManySystemMessagesCauseAQuarantine() {
        finds("manyWatches", "IllegalStateException");
    }

    @Test
    void aPassSaysWhatItHasNotCovered() throws IOException {
        Map<?, ?> result = (Map<?, ?>) CliRun.json(fuzz("noSubject", ExitCode.OK, " --json"));
        assertEquals(List.of("childless never observed an actor of type SilentMistakes.PerRequest"),
                result.get("notCovered"));
        Path page = Path.of((String) result.get("search"));
        expect(Files.readString(page), "handler <b>SilentMistakes.Desk.fallAsleep(ReceiveTimeout)</b>",
                "idleAtNanos = System.nanoTime();", "childless</th><td>60</td>");
        assertFalse(Files.readString(page).contains("<b>SilentMistakes.Desk.createReceive"));
        expect(Files.readString(page.resolveSibling("jacoco.exec"), StandardCharsets.ISO_8859_1),
                "SilentMistakes$Desk");
    }

    @Test
    void aRaceFailsATestUnlessTheTestTakesPart() throws IOException {
        Path source = Files.writeString(out.resolve("GuestsTest.java"), """
                import java.util.*;
                class Guests {
                    final List<Integer> names = new ArrayList<>();
                    void add() { names.add(1); }
                }
                class GuestsTest {
                    Guests guests = new Guests();
                    void twice(Runnable work) throws Exception {
                        Thread other = new Thread(work);
                        other.start();
                        work.run();
                        other.join();
                    }
                    @org.junit.jupiter.api.Test void inProduct() throws Exception { twice(guests::add); }
                    @org.junit.jupiter.api.Test void inTest() throws Exception { twice(() -> guests.names.add(2)); }
                }
                """);
        ToolProvider.getSystemJavaCompiler().run(null, null, null, "-nowarn", source.toString());
        CliRun run = CliRun.distribution("test", "GuestsTest", "--classpath", out.toString(), "--classpath",
                TestCommandTest.JUNIT, "--executions", "30", "--out", out.resolve("runs").toString());
        expect(run.out(), "flaky: GuestsTest#inProduct", "at Guests.add(GuestsTest.java:4)", "1 flaky, 1 inconclusive",
                ".accepts(\"data-race on GuestsTest.java:3\") // all tests");
    }
}
