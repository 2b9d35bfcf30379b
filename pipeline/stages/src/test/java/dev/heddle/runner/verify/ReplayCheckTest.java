package dev.heddle.runner.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.RunListener;
import dev.heddle.runner.Verification;
import dev.heddle.runner.Verifier;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.verdict.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ReplayCheckTest {
    private static final Schedule SCHEDULE = new Schedule(Header.of("toy", 4, 7), List.of());

    @TempDir
    private Path directory;

    private int replays;

    private static RunControl control(BooleanSupplier stopped) {
        return new RunControl() {
            @Override
            public boolean stopRequested() {
                return stopped.getAsBoolean();
            }

            @Override
            public void onStop(Runnable stopSoon) {}
        };
    }

    /** Verifies a schedule by a replay that diverges. */
    private ReplayCheck.Verified verified(BooleanSupplier stopped) {
        return attempt(stopped, () -> {}).finish("unrepeatable.schedule");
    }

    private ReplayCheck.Attempt attempt(BooleanSupplier stopped, Runnable duringReplay) {
        Verifier diverging = new Verifier() {
            @Override
            public Verification verify(Path file, Schedule schedule) {
                replays++;
                duringReplay.run();
                return new Verification(Status.DIVERGED, "");
            }

            @Override
            public String command(Path file) {
                return "";
            }
        };
        RunFiles files = RunFiles.in(directory, SCHEDULE.header(), note -> {});
        Path found = files.saveSchedule("found.schedule", "");
        return new ReplayCheck(new RunContext(new RunListener() {}, control(stopped), diverging), null, files)
                .of(found, SCHEDULE);
    }

    @Test
    void aScheduleThatCannotBeReplayedIsRenamed() {
        ReplayCheck.Verified verified = verified(() -> false);
        assertEquals(directory.resolve("unrepeatable.schedule"), verified.file());
        assertEquals(Status.DIVERGED, verified.result().status());
    }

    @Test
    void aReplayThatWasInterruptedProvesNothing() {
        ReplayCheck.Verified verified = verified(() -> replays > 0);
        assertEquals(directory.resolve("found.schedule"), verified.file());
        assertEquals(Status.SKIPPED, verified.result().status());
    }

    @Test
    void noReplayBeginsAfterAnInterruption() {
        ReplayCheck.Verified verified = verified(() -> true);
        assertEquals(0, replays);
        assertEquals(directory.resolve("found.schedule"), verified.file());
        assertEquals(Status.SKIPPED, verified.result().status());
    }

    @Test
    void theHashesAreRenamedWithTheirSchedule() throws IOException {
        Path hashes = Files.writeString(directory.resolve("found.hashes"), "hashes");
        assertEquals("hashes", Files.readString(SecondHashes.beside(verified(() -> false).file())));
        assertFalse(Files.exists(hashes));
    }

    @Test
    @Timeout(60)
    void workThatDoesNotEndIsAbandonedAfterAnInterruption() {
        AtomicBoolean stopped = new AtomicBoolean();
        CompletableFuture<String> hashes = new CompletableFuture<>();
        RunContext context = new RunContext(new RunListener() {}, control(stopped::get), null);
        assertEquals(Optional.empty(), context.unlessOverdue(() -> {
            stopped.set(true);
            return hashes.get();
        }));
        hashes.complete("too late");
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void oneReplayRunsBesideTheCaller() {
        Phaser meeting = new Phaser(2);
        ReplayCheck.Attempt attempt = attempt(() -> false, meeting::arriveAndAwaitAdvance);
        attempt.start();
        meeting.arriveAndAwaitAdvance();

        assertEquals(Status.DIVERGED, attempt.finish("unrepeatable.schedule").result().status());
        assertEquals(1, replays);
    }

    @Test
    void aLaterInterruptionDoesNotRevokeAFailedReplay() {
        Thread caller = Thread.currentThread();
        ReplayCheck.Verified verified = verified(() -> Thread.currentThread() == caller && replays > 0);
        assertEquals(Status.DIVERGED, verified.result().status());
    }

    @Test
    void aBrokenVerifierLeavesTheScheduleUnverified() {
        ReplayCheck.Attempt attempt = attempt(() -> false, () -> {
            throw new IllegalStateException("no more processes");
        });
        assertEquals(new ReplayCheck.Verified(directory.resolve("found.schedule"), Verification.NONE),
                attempt.finish("unrepeatable.schedule"));
    }
}
