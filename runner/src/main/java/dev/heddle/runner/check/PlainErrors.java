package dev.heddle.runner.check;

import dev.heddle.harness.world.HookError;
import dev.heddle.runner.UsageException;

/** A wrapper that strips Heddle's stack frames from errors in the scenario or settings. */
record PlainErrors(TestCase inner, Verdict verdict) implements TestCase {
    @Override
    public String name() {
        return inner.name();
    }

    @Override
    public void run() {
        try {
            inner.run();
        } catch (UsageException | HookError mistake) {
            throw verdict.mistake(mistake);
        }
    }
}
