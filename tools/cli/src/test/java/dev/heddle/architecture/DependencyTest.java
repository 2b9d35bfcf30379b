package dev.heddle.architecture;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.heddle.jvm.rewriting.Intercept;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Dependencies point one way, and only the adapter uses Akka internals. The Maven plugin is built later, and
 * has its own test.
 */
class DependencyTest {
    private static final JavaClasses CLASSES = new ClassFileImporter().importPaths(SourceTree.classes());

    /** Any module may use Akka's logging, but not the rest of its package. */
    private static final DescribedPredicate<JavaClass> AKKA_INTERNALS = resideInAnyPackage(
            "akka.dispatch..", "akka.actor.dungeon..", "akka.event..", "akka.util..")
            .and(DescribedPredicate.not(named("LoggingAdapter", "Logging", "Timeout")))
            .or(named("ActorCell", "LocalActorRef", "InternalActorRef", "ActorSystemImpl", "RepointableActorRef",
                    "ActorRefProvider", "LocalActorRefProvider", "TimerSchedulerImpl"));

    /** The packages of the simulated JVM that intercept calls. Each may depend on those after it, and on the model. */
    private static final List<String> JVM_CALLS = List.of("agent", "machine", "io", "concurrent", "lang");
    /** The other packages of the simulated JVM. Each may depend on those after it. */
    private static final List<String> JVM_MODEL = List.of("service", "tls", "pool", "process", "heap", "memory",
            "statics", "thread", "stack", "fiber", "files", "net", "race", "spin", "rewriting", "lines");

    private static DescribedPredicate<JavaClass> named(String... simpleNames) {
        List<String> names = List.of(simpleNames);
        return DescribedPredicate.describe("are internals of Akka", c -> names.contains(c.getSimpleName())
                && c.getPackageName().startsWith("akka"));
    }

    @Test
    void theClassesAreFound() {
        for (String module : List.of("dev.heddle.harness", "dev.heddle.raft", "dev.heddle.invariants",
                "dev.heddle.minimizer", "dev.heddle.report", "dev.heddle.debugger", "dev.heddle.akka",
                "dev.heddle.jvm", "dev.heddle.loading", "dev.heddle.runner", "dev.heddle.examples.raft",
                "dev.heddle.requests", "dev.heddle.cli")) {
            assertTrue(CLASSES.stream().anyMatch(c -> c.getPackageName().startsWith(module)), module);
        }
    }

    @Test
    void theEngineDependsOnTheJdkOnly() {
        classes().that().resideInAPackage("dev.heddle.harness..")
                .should().onlyDependOnClassesThat(resideInAnyPackage(
                        "dev.heddle.harness..", "java..", "com.sun.management"))
                .check(CLASSES);
    }

    @Test
    void eachLayerOfTheEngineDependsOnlyOnLowerLayers() {
        assertLayers("dev.heddle.harness.*..", packages("dev.heddle.harness",
                List.of("search", "run", "inject", "world", "invariant", "schedule", "support")));
    }

    @Test
    void eachPackageOfTheSimulatedJvmDependsOnlyOnLowerPackages() {
        List<String> layers = Stream.concat(JVM_CALLS.stream(), JVM_MODEL.stream()).toList();
        assertLayers("dev.heddle.jvm..", packages("dev.heddle.jvm", layers));
    }

    @Test
    void theModelOfTheJvmNeitherInterceptsCallsNorKnowsTheInterceptions() {
        noClasses().that().resideInAnyPackage(packages("dev.heddle.jvm", JVM_MODEL))
                .should().dependOnClassesThat(resideInAnyPackage(packages("dev.heddle.jvm", JVM_CALLS)))
                .check(CLASSES);
        noMethods().that().areDeclaredInClassesThat().resideOutsideOfPackages(packages("dev.heddle.jvm", JVM_CALLS))
                .should().beAnnotatedWith(DescribedPredicate.<JavaAnnotation<?>>describe("@Intercept",
                        annotation -> annotation.getRawType().getName().startsWith(Intercept.class.getName() + "$")))
                .check(CLASSES);
    }

    private static String[] packages(String parent, List<String> names) {
        return names.stream().map(name -> parent + "." + name + "..").toArray(String[]::new);
    }

    /** Checks that all classes of some packages are in a layer, and that no layer depends on an earlier one. */
    private static void assertLayers(String packages, String[] layers) {
        classes().that().resideInAPackage(packages).and().doNotHaveSimpleName("package-info")
                .should().resideInAnyPackage(layers)
                .check(CLASSES);
        for (int i = 1; i < layers.length; i++) {
            noClasses().that().resideInAPackage(layers[i])
                    .should().dependOnClassesThat(resideInAnyPackage(Arrays.copyOf(layers, i)))
                    .check(CLASSES);
        }
    }

    @Test
    void invariantsDependOnTheEngineOnly() {
        classes().that().resideInAPackage("dev.heddle.invariants..")
                .should().onlyDependOnClassesThat(
                        resideInAnyPackage("dev.heddle.invariants..", "dev.heddle.harness..", "java.."))
                .check(CLASSES);
    }

    @Test
    void theMinimizerDependsOnTheEngineOnly() {
        classes().that().resideInAPackage("dev.heddle.minimizer..")
                .should().onlyDependOnClassesThat(
                        resideInAnyPackage("dev.heddle.minimizer..", "dev.heddle.harness..", "java.."))
                .check(CLASSES);
    }

    @Test
    void reportsAndTheDebuggerDependOnTheEngineAndTheMinimizerOnly() {
        for (String module : List.of("dev.heddle.report..", "dev.heddle.debugger..")) {
            classes().that().resideInAPackage(module)
                    .should().onlyDependOnClassesThat(resideInAnyPackage(
                            module, "dev.heddle.minimizer..", "dev.heddle.harness..", "com.google.gson..", "java..",
                            "org.jspecify.."))
                    .check(CLASSES);
        }
    }

    @Test
    void requestsKnowNeitherTheSimulationNorTheTools() {
        classes().that().resideInAPackage("dev.heddle.requests..")
                .should().onlyDependOnClassesThat(resideInAnyPackage("dev.heddle.requests..",
                        "dev.heddle.harness.support..", "com.google.gson..", "java..")
                        .or(nameMatching("dev\\.heddle\\.api\\.HttpReply")))
                .check(CLASSES);
    }

    /** The other public types of these packages serve only the module's own packages. */
    @Test
    void draftsAreMadeOnlyByARequestSearch() {
        noClasses().that().resideOutsideOfPackage("dev.heddle.requests..")
                .should().dependOnClassesThat(nameMatching("dev\\.heddle\\.requests\\.(convert|route|draft)\\."
                        + "(?!RequestDraft).*"))
                .check(CLASSES);
    }

    /** The parent loader defines these classes, and may not see the Akka under test. */
    @Test
    void classLoadingKnowsNoActorLibrary() {
        classes().that().resideInAPackage("dev.heddle.loading..")
                .should().onlyDependOnClassesThat(resideInAnyPackage("dev.heddle.loading..", "dev.heddle.jvm..",
                        "dev.heddle.harness..", "org.aspectj..", "org.objectweb.asm..", "java.."))
                .check(CLASSES);
    }

    @Test
    void theSimulatedJvmKnowsNoActorLibrary() {
        classes().that().resideInAPackage("dev.heddle.jvm..")
                .should().onlyDependOnClassesThat(resideInAnyPackage("dev.heddle.jvm..", "dev.heddle.harness..",
                        "org.objectweb.asm..", "org.jacoco.core..", "net.bytebuddy.agent..", "java..",
                        "javax.management..", "javax.net.ssl", "jdk.net..", "org.jspecify.."))
                .check(CLASSES);
    }

    @Test
    void processesAndTheApiKnowNoActorLibrary() {
        noClasses().that().resideInAnyPackage("dev.heddle.api", "dev.heddle.jdbc", "dev.heddle.system..")
                .should().dependOnClassesThat(resideInAnyPackage(
                        "akka..", "scala..", "com.typesafe..", "dev.heddle.akka..", "dev.heddle.api.akka.."))
                .check(CLASSES);
    }

    /** The API takes only the faults of a network, a kind of error and a marker from the engine. */
    @Test
    void theApiOnlyDescribes() {
        noClasses().that().resideInAnyPackage("dev.heddle.api", "dev.heddle.api.fuzz", "dev.heddle.api.experimental")
                .should().dependOnClassesThat(resideInAnyPackage("dev.heddle.system..", "dev.heddle.jvm..",
                        "dev.heddle.loading..", "dev.heddle.invariants..", "dev.heddle.harness.invariant.."))
                .check(CLASSES);
    }

    @Test
    void theApiShowsOnlyItsOwnTypes() {
        List<String> shown = CLASSES.stream()
                .filter(type -> type.getPackageName().matches("dev\\.heddle\\.api(\\.\\w+)?")
                        && type.getModifiers().contains(JavaModifier.PUBLIC))
                .flatMap(type -> type.getMembers().stream())
                .filter(member -> member.getModifiers().contains(JavaModifier.PUBLIC))
                .filter(member -> member.getAllInvolvedRawTypes().stream().map(JavaClass::getPackageName)
                        .anyMatch(name -> name.matches("dev\\.heddle\\.(?!api(\\.\\w+)?$).*")))
                .map(JavaMember::getFullName).sorted().toList();
        assertEquals(List.of(), shown);
    }

    @Test
    void theRaftDoesNotKnowThatItIsTested() {
        classes().that().resideInAPackage("dev.heddle.raft..")
                .should().onlyDependOnClassesThat(
                        resideInAnyPackage("dev.heddle.raft..", "akka..", "scala..", "java.."))
                .check(CLASSES);
    }

    @Test
    void theAdapterDoesNotKnowTheTargetsNorTheCommandLine() {
        noClasses().that().resideInAnyPackage("dev.heddle.akka..", "dev.heddle.aspects..", "dev.heddle.api..")
                .should().dependOnClassesThat(resideInAnyPackage(
                        "dev.heddle.raft..", "dev.heddle.examples..", "dev.heddle.cli.."))
                .check(CLASSES);
    }

    /** The runner shares a JVM with the user's tests, in which SLF4J prints a warning if it has no provider. */
    @Test
    void theRunnerKnowsNeitherTargetsNorLoggers() {
        noClasses().that().resideInAPackage("dev.heddle.runner..")
                .should().dependOnClassesThat(resideInAnyPackage(
                        "org.slf4j..", "dev.heddle.raft..", "dev.heddle.examples..", "dev.heddle.akka..", "akka.."))
                .check(CLASSES);
    }

    /** A result may come from a stranger, so the code that reads one has no means to load or start anything. */
    @Test
    void noResultBecomesARequest() {
        noClasses().that().resideInAPackage("dev.heddle.runner.result").or().haveSimpleName("MergeCommand")
                .should().dependOnClassesThat(resideInAnyPackage("dev.heddle.runner.request", "dev.heddle.runner.run",
                        "dev.heddle.runner.fork", "dev.heddle.loading..", "dev.heddle.requests..",
                        "dev.heddle.extensions.init")
                        .or(nameMatching(".*\\.(CommandTree|FreshJvm|TargetSource|ResolvedTarget|ProcessBuilder"
                                + "|JvmLauncher|ProgramRun)")))
                .check(CLASSES);
    }

    @Test
    void onlyTheRunnerStartsASearch() {
        noClasses().that().resideOutsideOfPackages("dev.heddle.runner.run", "dev.heddle.runner.suite")
                .should().callConstructorWhere(target(owner(nameMatching(".*\\.(FuzzRun|SuiteRun)"))))
                .check(CLASSES);
    }

    @Test
    void onlyTheRunnerStartsAReplay() {
        noClasses().that().resideInAPackage("dev.heddle.cli..")
                .should().callMethodWhere(target(owner(nameMatching("dev\\.heddle\\.runner\\.Replay"))))
                .check(CLASSES);
    }

    @Test
    void noModuleDependsOnTheCommandLine() {
        noClasses().that().resideOutsideOfPackage("dev.heddle.cli..")
                .should().dependOnClassesThat(resideInAPackage("dev.heddle.cli.."))
                .check(CLASSES);
    }

    @Test
    void onlyTheAdapterUsesAkkaInternals() {
        noClasses().that()
                .resideOutsideOfPackages("dev.heddle.akka..", "dev.heddle.aspects..")
                .should().dependOnClassesThat(AKKA_INTERNALS)
                .check(CLASSES);
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("dev.heddle.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    /** A class and its nested classes count as one. */
    @Test
    void theAdaptersClassesHaveNoCycles() {
        slices().assignedFrom(new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                return type.getPackageName().startsWith("dev.heddle.akka")
                        ? SliceIdentifier.of(type.getName().replaceFirst("\\$.*", ""))
                        : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "the classes of the adapter";
            }
        }).should().beFreeOfCycles().check(CLASSES);
    }
}
