package dev.heddle.runner.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.heddle.runner.UsageException;
import dev.heddle.system.suite.TestSelection;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;

class TestDiscoveryTest {
    @RunWith(Suite.class)
    @Suite.SuiteClasses(Member.class)
    public static class All {}

    public static class Member {}

    static class Namesake {
        @Test
        void passes() {}
    }

    static class NamesakeMultiJvmNode1 {}

    @Test
    void aSpecCannotHideATestClassOfItsName() {
        List<Path> classPath = TestClasses.of(getClass()).path();
        TestDiscovery discovery = new TestDiscovery(classPath, classPath);

        assertThrows(UsageException.class, () -> discovery.resolve(List.of(Namesake.class.getName())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Handover", "Hando*", "HandoverMultiJvmNode2", "dev.heddle.awkward.HandoverMultiJvmNode1"})
    void theNodeClassesOfASpecAreOneClass(String name) {
        List<Path> classPath = TestClasses.of(getClass()).path();

        assertEquals(List.of(TestSelection.parse("dev.heddle.awkward.Handover")),
                new TestDiscovery(classPath, classPath.subList(0, 1)).find(List.of(name), List.of()));
    }

    @Test
    void aSuiteThatABuildSelectsStandsForItsMembers() {
        List<Path> classPath = TestClasses.of(getClass()).path();

        assertEquals(List.of(TestSelection.parse(Member.class.getName())),
                new TestDiscovery(classPath, classPath).resolve(List.of(All.class.getName())));
    }
}
