package dev.heddle.system.testing;

import dev.heddle.jvm.process.FailedFutures;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.system.suite.Symptom;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.ThreadProblem.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The assertions that fail in the futures of one execution. Each is a problem until something reads its future.
 *
 * <p>One read can stand for many tasks, as after {@code allOf} or in a parallel stream. So a test that has read one
 * failure of an assertion is taken to expect its other failures too.
 */
final class UnreadAssertions implements FailedFutures.Listener {
    private final TestProgress progress;
    private final ThreadWatch watch;
    private final List<Held> unread = new ArrayList<>();
    private final Set<Site> expected = new HashSet<>();

    /** @param position the number of results before the test that the task belongs to */
    private record Site(int position, String symptom) {}

    private record Held(Throwable assertion, Site site) {}

    UnreadAssertions(TestProgress progress, ThreadWatch watch) {
        this.progress = progress;
        this.watch = watch;
    }

    @Override
    public void caught(Throwable thrown) {
        SimulatedThread thread = SimulatedThread.current();
        Optional<Throwable> assertion = assertionIn(thrown);
        if (thread == null || assertion.isEmpty()) {
            return;
        }
        Optional<Symptom> symptom = watch.describe(Type.UNREAD, thread, thrown);
        boolean isOfTest = symptom.isPresent() && !symptom.get().failure().location().isEmpty();
        if (!isOfTest) {
            return;
        }
        Site site = new Site(watch.positionOf(thread), symptom.get().id());
        if (!expected.contains(site)) {
            unread.add(new Held(assertion.get(), site));
            watch.record(site.position, symptom.get());
        }
    }

    @Override
    public void read(Throwable thrown) {
        if (unread.isEmpty()) {
            return;
        }
        Throwable assertion = assertionIn(thrown).orElse(null);
        for (Held held : unread) {
            if (held.assertion == assertion && expected.add(held.site)) {
                progress.withdraw(held.site.position, held.site.symptom);
            }
        }
        unread.removeIf(held -> expected.contains(held.site));
    }

    private static Optional<Throwable> assertionIn(Throwable thrown) {
        return Carrier.withoutEffect(() -> Symptom.assertionIn(thrown));
    }
}
