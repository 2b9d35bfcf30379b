package dev.heddle.frameworks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.Assume;
import org.junit.BeforeClass;
import org.junit.Ignore;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The frameworks report each test under its name, without Heddle. The build runs no nested static class. */
class InstalledFrameworksTest {
    private final InstalledFrameworks frameworks = new InstalledFrameworks();

    static class Jupiter {
        @Test
        void passes() {}

        @Test
        void fails() {
            fail();
        }

        @Test
        void assumes() {
            Assumptions.abort();
        }

        @Test
        @Disabled
        void disabled() {}

        @ParameterizedTest
        @ValueSource(ints = {0, 1})
        void each(int value) {
            assertEquals(0, value);
        }

        @Nested
        class Inner {
            @Test
            void passes() {}
        }
    }

    static class JupiterFixture {
        @BeforeAll
        static void start() {
            fail();
        }

        @Test
        void neverRuns() {}
    }

    public static class Vintage {
        @org.junit.Test
        public void passes() {}

        @org.junit.Test
        public void fails() {
            fail();
        }

        @org.junit.Test
        public void assumes() {
            Assume.assumeTrue(false);
        }

        @org.junit.Test
        @Ignore
        public void disabled() {}
    }

    public static class VintageFixture {
        @BeforeClass
        public static void start() {
            fail();
        }

        @org.junit.Test
        public void neverRuns() {}
    }

    abstract static class Base {
        @Test
        void passes() {}
    }

    private String run(Class<?> type, String... tests) {
        TestProgress progress = new TestProgress(() -> 0);
        frameworks.run(type, new TestSelection(type.getName(), List.of(tests)), progress);
        return progress.results().entrySet().stream().map(test -> test.getKey() + " " + test.getValue().status())
                .sorted().collect(Collectors.joining(", "));
    }

    @Test
    void jupiterReportsEachTestAndInvocation() {
        assertEquals("Inner.passes PASSED, assumes SKIPPED, disabled SKIPPED, each[1] PASSED, each[2] FAILED,"
                + " fails FAILED, passes PASSED", run(Jupiter.class));
    }

    /** Java cannot declare such names, so they are written into the class file. */
    @Test
    void aMethodMayHaveAnyNameThatKotlinAllows() throws IOException, IllegalAccessException {
        try (InputStream in = getClass().getResourceAsStream("Backticks.class")) {
            byte[] renamed = new String(in.readAllBytes(), ISO_8859_1).replace("pops__empty_", "pops (empty)")
                    .replace("_1_is_fixed", "#1 is fixed").getBytes(ISO_8859_1);
            assertEquals("#1 is fixed PASSED, pops (empty) PASSED", run(MethodHandles.lookup().defineClass(renamed)));
        }
    }

    @Test
    void junit4ReportsEachTest() {
        assertEquals("assumes SKIPPED, disabled SKIPPED, fails FAILED, passes PASSED", run(Vintage.class));
    }

    @Test
    void onlySelectedTestsRun() {
        assertEquals("Inner.passes PASSED, fails FAILED", run(Jupiter.class, "fails", "Inner.passes"));
        assertEquals("passes PASSED", run(Vintage.class, "passes"));
        assertEquals("", run(Vintage.class, "absent"));
    }

    @ParameterizedTest
    @ValueSource(classes = {JupiterFixture.class, VintageFixture.class})
    void aFailedFixtureIsReportedAsSuch(Class<?> type) {
        assertEquals("(fixture) FAILED", run(type));
    }

    @ParameterizedTest
    @ValueSource(classes = {Base.class, String.class})
    void someClassesHaveNoTests(Class<?> type) {
        assertFalse(frameworks.hasTests(type));
    }
}
