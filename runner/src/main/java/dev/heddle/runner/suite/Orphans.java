package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.loading.PlainClassLoader;
import dev.heddle.system.suite.TestSelection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** The saved schedules whose tests no longer exist. */
final class Orphans {
    private Orphans() {}

    /** Returns a warning for each regression schedule whose class is not on the classpath. */
    static List<Remark> withoutClass(SuiteOptions options) {
        try (PlainClassLoader loader = new PlainClassLoader(options.classes().path())) {
            return options.kept().stream().map(SuiteOptions::subject).map(TestSelection::className)
                    .filter(name -> !TestDiscovery.exists(name, loader)).map(Orphans::remark)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Remark remark(String test) {
        return new Remark(Remark.Topic.SOUGHT,
                "a saved schedule for the missing test " + test + " (correct its target, or delete it)");
    }
}
