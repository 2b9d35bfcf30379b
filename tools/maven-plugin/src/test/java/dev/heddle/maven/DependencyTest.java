package dev.heddle.maven;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The plugin uses the command line through its options and JSON, and depends only on the engine's classes. */
class DependencyTest {
    @Test
    void thePluginDependsOnMavenTheEngineReportsAndAReaderOfJsonOnly() {
        classes().should().onlyDependOnClassesThat(resideInAnyPackage(
                "dev.heddle.maven..", "dev.heddle.harness..", "dev.heddle.jvm.agent", "org.apache.maven..",
                "org.codehaus.plexus..", "dev.heddle.report.json", "org.w3c.dom..", "org.xml.sax..",
                "org.eclipse.aether", "javax.xml..", "dev.heddle.report.junit", "dev.heddle.probe", "javax.inject",
                "java.."))
                .check(new ClassFileImporter().importPath(Path.of("target/classes")));
    }
}
