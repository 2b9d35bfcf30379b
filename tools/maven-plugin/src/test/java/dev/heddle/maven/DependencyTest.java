package dev.heddle.maven;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.heddle.runner.OperatingSystem;
import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.request.TestFilter;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.schedule.RegressionSchedules;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The plugin builds requests and reads results. It knows neither the runner nor the command line. */
class DependencyTest {
    @Test
    void thePluginDependsOnMavenRequestsResultsAndReportsOnly() {
        classes().should().onlyDependOnClassesThat(resideInAnyPackage(
                "dev.heddle.maven..", "dev.heddle.harness..", "dev.heddle.jvm.agent", "org.apache.maven..",
                "org.codehaus.plexus..", "org.w3c.dom..", "org.xml.sax..",
                "org.eclipse.aether", "javax.xml..", "dev.heddle.report.junit", "dev.heddle.probe", "javax.inject",
                "dev.heddle.report.text", "dev.heddle.runner.settings", "dev.heddle.runner.request",
                "dev.heddle.runner.result", "dev.heddle.runner.verdict", "dev.heddle.runner.fork", "java..")
                .or(belongToAnyOf(Shard.class, UsageException.class, TestFilter.class, RunFiles.class,
                        RegressionSchedules.class, OperatingSystem.class)))
                .check(new ClassFileImporter().importPath(Path.of("target/classes")));
    }
}
