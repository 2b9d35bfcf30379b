package dev.heddle.junit;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The extension depends on the runner and the engine, but neither on targets nor on Akka. */
class DependencyTest {
    @Test
    void theExtensionKnowsNoTargets() {
        classes().should().onlyDependOnClassesThat(resideInAnyPackage(
                "dev.heddle.junit..", "dev.heddle.harness..", "dev.heddle.minimizer..", "dev.heddle.system.suite",
                "dev.heddle.runner..", "dev.heddle.loading..", "dev.heddle.api..", "org.junit..",
                "org.opentest4j..", "org.slf4j..", "java.."))
                .check(new ClassFileImporter().importPath(Path.of("target/classes")));
    }

    /** A project of JUnit 4 or Scala does not have Jupiter, and Heddle does not bring it. */
    @Test
    void onlyTheAnnotationsOfJupiterNeedIt() {
        String extensions = "dev\\.heddle\\.junit\\.SimulatedExtension.*";
        noClasses().that().areNotAnnotations().and().haveNameNotMatching(extensions)
                .should().dependOnClassesThat().haveNameMatching(extensions + "|org\\.junit\\.jupiter\\..*")
                .check(new ClassFileImporter().importPath(Path.of("target/classes")));
    }
}
