package dev.heddle.maven;

import java.nio.file.Path;
import java.util.Map;
import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.ResolutionScope;

/**
 * Runs the project's existing tests under many schedules, and fails the build if one is flaky. Compiles the tests
 * first. Surefire or the ScalaTest plugin decides which tests run and with which settings, so the POM needs no change.
 */
@Mojo(name = "test", defaultPhase = LifecyclePhase.TEST, requiresDependencyResolution = ResolutionScope.TEST,
        threadSafe = true)
@Execute(phase = LifecyclePhase.PROCESS_TEST_CLASSES, lifecycle = "heddle")
final class TestMojo extends ExistingTestsMojo {
    @Override
    Map<String, String> runners() {
        return TestRunner.UNIT_TESTS;
    }

    @Override
    MultiJvmSpecs multiJvmSpecs() {
        return MultiJvmSpecs.in(Path.of(project().getBuild().getTestOutputDirectory()), session().getUserProperties());
    }
}
