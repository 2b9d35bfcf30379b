package dev.heddle.maven;

import java.util.Map;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.ResolutionScope;

/**
 * Like the <code>test</code> goal, but runs the Failsafe tests. Failsafe uses the project's jar, so run it as
 * <code>mvn package heddle:integration-test</code>.
 */
@Mojo(name = "integration-test", defaultPhase = LifecyclePhase.INTEGRATION_TEST,
        requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
final class IntegrationTestMojo extends ExistingTestsMojo {
    @Override
    Map<String, String> runners() {
        return TestRunner.INTEGRATION_TESTS;
    }
}
