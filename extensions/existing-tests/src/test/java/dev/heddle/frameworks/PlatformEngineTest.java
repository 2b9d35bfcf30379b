package dev.heddle.frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.SelectorResolutionResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;

class PlatformEngineTest {
    /** An engine with the ids and sources that Spock gives to its features and their iterations. */
    private record LikeSpock(List<String> features) implements TestEngine {
        @Override
        public String getId() {
            return "spock";
        }

        @Override
        public TestDescriptor discover(EngineDiscoveryRequest request, UniqueId id) {
            TestDescriptor root = new EngineDescriptor(id, "Spock") {
                @Override
                public boolean mayRegisterTests() {
                    return true;
                }
            };
            for (int i = 0; i < features.size(); i++) {
                root.addChild(test(id.append("spec", "Spec").append("feature", "$feature_" + i), features.get(i)));
            }
            return root;
        }

        @Override
        public void execute(ExecutionRequest request) {
            for (TestDescriptor feature : request.getRootTestDescriptor().getChildren()) {
                request.getEngineExecutionListener().executionFinished(
                        test(feature.getUniqueId().append("iteration", "0"), feature.getDisplayName()),
                        TestExecutionResult.successful());
            }
        }

        private static TestDescriptor test(UniqueId id, String name) {
            return new AbstractTestDescriptor(id, name, MethodSource.from("Spec", name)) {
                @Override
                public Type getType() {
                    return Type.TEST;
                }
            };
        }
    }

    private List<String> run(String selected) {
        TestProgress progress = new TestProgress(() -> 0);
        TestEngine engine = new LikeSpock(List.of("pops (if full)", "twin", "twin"));
        new PlatformEngine(engine, new PlatformRequests(getClass().getClassLoader()))
                .run(getClass(), new TestSelection("Spec", List.of(selected)), progress);
        return List.copyOf(progress.results().keySet());
    }

    @Test
    void aTestHasTheNameByWhichABuildSelectsIt() {
        assertEquals(List.of("pops (if full)[1]"), run("pops (if full)"));
    }

    @Test
    void testsWithTheSameNameStayApart() {
        assertEquals(List.of("twin[$feature_1][1]", "twin[$feature_2][1]"), run("twin"));
    }

    @Test
    void aClassHasNoTestsMerelyBecauseTheEngineMayRegisterSome() {
        PlatformRequests requests = new PlatformRequests(getClass().getClassLoader());

        assertFalse(new PlatformEngine(new LikeSpock(List.of()), requests).hasTests(getClass()));
    }

    @Test
    void anErrorOfTheDiscoveryIsNotMistakenForAClassWithoutTests() {
        var listener = new PlatformRequests(getClass().getClassLoader()).discovery(getClass()).getDiscoveryListener();

        assertThrows(LinkageError.class, () -> listener.selectorProcessed(UniqueId.forEngine("junit-jupiter"),
                DiscoverySelectors.selectClass(getClass()), SelectorResolutionResult.failed(new NoSuchMethodError())));
    }
}
