package dev.heddle.frameworks;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import sbt.testing.Fingerprint;
import sbt.testing.Framework;
import sbt.testing.Runner;
import sbt.testing.SubclassFingerprint;

/** A class has tests if it fits a fingerprint of the framework, as in sbt. */
class SbtFrameworkTest {
    private final SbtFramework framework = new SbtFramework(Specs.class.getName(), getClass().getClassLoader());

    public interface Specification {}

    public interface Suite {}

    public record InjectedSpecification(String environment) implements Specification {}

    public record InjectedSuite(String environment) implements Suite {}

    /** The two classes that Scala generates for an object. */
    public static final class Singleton {}

    public static final class Singleton$ implements Specification {}

    private record Subclass(String superclassName, boolean isModule, boolean requireNoArgConstructor)
            implements
            SubclassFingerprint {}

    /** A framework that finds specifications as specs2 does, and suites as ScalaTest does. */
    public static final class Specs implements Framework {
        @Override
        public String name() {
            return "specs";
        }

        @Override
        public Fingerprint[] fingerprints() {
            return new Fingerprint[] {new Subclass(Specification.class.getName(), true, false),
                new Subclass(Specification.class.getName(), false, false),
                new Subclass(Suite.class.getName(), false, true)};
        }

        @Override
        public Runner runner(String[] arguments, String[] remoteArguments, ClassLoader loader) {
            throw new UnsupportedOperationException();
        }
    }

    @Test
    void aConstructorMayHaveParametersIfTheFrameworkSuppliesThem() {
        assertTrue(framework.hasTests(InjectedSpecification.class));
        assertFalse(framework.hasTests(InjectedSuite.class));
    }

    @Test
    void anObjectOfScalaMayHaveTests() {
        assertTrue(framework.hasTests(Singleton.class));
        assertFalse(framework.hasTests(String.class));
    }
}
