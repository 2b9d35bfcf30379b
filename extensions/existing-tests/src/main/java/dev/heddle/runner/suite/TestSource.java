package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.coverage.CodeUnderTest;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.TargetFactory;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.runner.TargetSource;
import dev.heddle.runner.UsageException;
import dev.heddle.system.suite.TestSelection;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A test exposed as the target {@code test:CLASS#TEST}, so that its schedules can be replayed, shown and debugged. */
public final class TestSource implements TargetSource {
    private final TestSelection subject;
    private final List<Path> classPath;
    private final List<TestLoader> loaders = new CopyOnWriteArrayList<>();
    private final TargetFactory factory;

    /** @param target a name for which {@link #names} is true */
    public TestSource(String target, List<Path> classPath) {
        subject = Interleaving.subject(Header.of(target, 1, 0));
        this.classPath = classPath;
        if (subject.tests().isEmpty()) {
            throw new UsageException("the target '" + target + "' does not specify a test; use test:CLASS#TEST");
        }
        factory = forWorker();
    }

    /** Returns true if a target name refers to a test. */
    public static boolean names(String target) {
        return target.startsWith(Interleaving.TARGET);
    }

    @Override
    public TargetFactory factory() {
        return factory;
    }

    /** Reloads the classes, because mocking libraries modify loaded classes. */
    @Override
    public TargetFactory forWorker() {
        TestLoader loader = new TestLoader(TestClasses.on(classPath));
        loaders.add(loader);
        return new TargetFactory() {
            @Override
            public List<Option> options() {
                return List.of(new Option(Interleaving.WITH, "class", "run the other tests in the class too"),
                        new Option(Interleaving.WARNING, "SIGNATURE", "check for this warning instead of a failure"));
            }

            @Override
            public List<Bug> bugs() {
                return List.of();
            }

            @Override
            public Optional<CodeUnderTest> code() {
                return Optional.of(loader.code());
            }

            @Override
            public Target create(int nodes, NetworkKind network, List<String> bugs, SortedMap<String, String> options) {
                return loader.target(loader.program(Interleaving.selection(subject, options)).requiringTest(),
                        Interleaving.check(subject.tests().get(0), options).name());
            }
        };
    }

    @Override
    public void close() {
        loaders.forEach(TestLoader::close);
    }
}
