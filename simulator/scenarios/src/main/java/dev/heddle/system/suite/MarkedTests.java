package dev.heddle.system.suite;

import java.util.HashSet;
import java.util.Set;

/** The tests during which something has happened. If it happens in a fixture, all later tests count. */
final class MarkedTests {
    private final Set<String> tests = new HashSet<>();
    private boolean sinceLastTest;
    private boolean inFixture;
    private boolean hasBegun;

    void mark() {
        sinceLastTest = true;
    }

    /** Returns true if the test that ends next is marked already. */
    boolean coversNextTest() {
        return sinceLastTest || inFixture;
    }

    void beginTest() {
        hasBegun = true;
        inFixture |= sinceLastTest;
    }

    void endTest(String test) {
        if (!hasBegun) {
            // ScalaTest reports no starts, so its first test cannot be told from the fixture.
            beginTest();
        }
        if (coversNextTest()) {
            tests.add(test);
        }
        sinceLastTest = false;
    }

    Set<String> tests() {
        return Set.copyOf(tests);
    }
}
