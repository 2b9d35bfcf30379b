package dev.heddle.maven;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The plugin uses the command line through its options and JSON, and knows only its table of settings. */
class DependencyTest {
    @Test
    void thePluginDependsOnMavenTheEngineSettingsReportsAndAReaderOfJsonOnly() {
        classes().should().onlyDependOnClassesThat(resideInAnyPackage(
                "dev.heddle.maven..", "dev.heddle.harness..", "dev.heddle.jvm.agent", "org.apache.maven..",
                "org.codehaus.plexus..", "dev.heddle.report.json", "org.w3c.dom..", "org.xml.sax..",
                "org.eclipse.aether", "javax.xml..", "dev.heddle.report.junit", "dev.heddle.probe", "javax.inject",
                "dev.heddle.report.text", "dev.heddle.runner.settings", "java..")
                .or(belongToAnyOf(Shard.class, UsageException.class)))
                .check(new ClassFileImporter().importPath(Path.of("target/classes")));
    }
}
