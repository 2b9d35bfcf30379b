package dev.heddle.runner.embedded;

import dev.heddle.harness.support.text.InertText;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.RunListener;
import dev.heddle.runner.StatusLog;
import dev.heddle.runner.process.Interrupts;
import org.jspecify.annotations.Nullable;

/** Prints a test's notes to standard error and, if the test runs for a long time, its progress. */
public final class TestLog extends StatusLog implements RunListener {
    static {
        TargetClassPath.beforeWeaving(TestLog::print);
    }

    private final String test;
    /** The shutdown hook that reports why a test has no result. */
    private final Thread onShutdown;

    private volatile @Nullable String lastVerdict;

    /**
     * @param test the name that precedes each status line
     * @param work what the test does first
     */
    public TestLog(String test, String work) {
        super(line -> print(test + ": " + line), DELAY, INTERVAL);
        this.test = test;
        begins(work);
        onShutdown = new Thread(() -> print(test + ": interrupted before completion; run it again"));
        Runtime.getRuntime().addShutdownHook(onShutdown);
    }

    /** Prints a note. */
    static void print(String message) {
        System.err.println(InertText.of("heddle: " + message));
    }

    @Override
    public void failed(String verdict) {
        if (!verdict.equals(lastVerdict)) {
            print(test + ": " + verdict);
        }
        lastVerdict = verdict;
    }

    @Override
    public void note(String message) {
        print(message);
    }

    @Override
    public void close() {
        super.close();
        Interrupts.removeHook(onShutdown);
    }
}
