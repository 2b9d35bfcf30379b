package dev.heddle.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.process.ExitCode;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All advice fits the supported versions of each module, and a module that it does not fit is refused. */
@Tag("long")
class HookedModulesTest {
    private static final String AKKA = "../bundles/akka/target/newest-modules/*";
    private static final String PEKKO = "../bundles/pekko/target/newest/*";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {AKKA, "../bundles/akka/target/oldest/*:../bundles/akka/target/oldest-modules/*",
        PEKKO, "../bundles/pekko/target/oldest-modules/*:../bundles/pekko/target/oldest/*"})
    void allAdviceFitsTheOldestAndNewestVersions(String classPath) {
        try (TargetClassPath opened =
                TargetClassPath.open(TargetClassPath.parseClassPath(classPath), getClass().getClassLoader())) {
            assertEquals(Optional.empty(), opened.remark());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "akka-actor_, akka.actor.ActorSystemImpl, createScheduler",
        "akka-actor-typed_, akka.actor.typed.internal.TimerSchedulerImpl, startTimer",
        "akka-remote_, akka.remote.RemoteWatcher, quarantine",
        "akka-cluster_, akka.cluster.sbr.SplitBrainResolverBase, observeDecision",
        "akka-coordination_, akka.coordination.lease.scaladsl.LeaseProvider, loadLease",
        "akka-persistence_, akka.persistence.Persistence, createPlugin",
        "akka-persistence-typed_, akka.persistence.typed.internal.BehaviorSetup, scheduleOnce",
        "scala-library-, scala.concurrent.ExecutionContext$, global",
        "config-, com.typesafe.config.impl.ConfigImpl, computeCachedConfig"})
    void aRenamedMethodEndsTheRunWithOneSentence(String module, String type, String method) throws IOException {
        // A name of the same length keeps the class file valid.
        String renamed = "x".repeat(method.length());
        Path jar = changedCopy(AKKA, module, type.replace('.', '/') + ".class", text -> text.replace(method, renamed));

        CliRun run = fuzz("dev.heddle.canary.WhichAkka", jar.toString(), AKKA, "target/test-classes");

        assertEquals(ExitCode.USAGE, run.exit(), run.toString());
        assertEquals(1, run.err().lines().count(), run.err());
        assertTrue(run.err().contains("cannot intercept " + method + " in " + type + " of " + jar), run.err());
    }

    @Test
    void aNewerPekkoRunsWithANote() throws IOException {
        Path jar = changedCopy(PEKKO, "pekko-actor_", "version.conf", text -> text.replace("1.7.1", "1.99.0"));

        CliRun run =
                fuzz("dev.heddle.scenarios.Torture", jar.toString(), PEKKO, "../bundles/pekko/target/test-classes");

        assertTrue(run.err().contains("Pekko 1.99.0 is newer than 1.7.1"), run.toString());
    }

    private Path changedCopy(String classPath, String module, String resource, UnaryOperator<String> change)
            throws IOException {
        Path original = TargetClassPath.parseClassPath(classPath).stream()
                .filter(jar -> jar.getFileName().toString().startsWith(module)).findFirst().orElseThrow();
        Path copy = Files.copy(original, directory.resolve(original.getFileName()));
        try (FileSystem jar = FileSystems.newFileSystem(copy)) {
            Path file = jar.getPath(resource);
            Files.writeString(file, change.apply(Files.readString(file, ISO_8859_1)), ISO_8859_1);
        }
        return copy;
    }

    private CliRun fuzz(String scenario, String... classPath) {
        return CliRun.distribution("fuzz", scenario, "--seed", "1", "--executions", "1", "--jobs", "1",
                "--no-minimize", "--out", directory.toString(), "--classpath",
                String.join(File.pathSeparator, classPath));
    }
}
