package dev.heddle.awkward;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** A factory that yields no test, which JUnit allows. */
public class WithoutRows {
    @TestFactory
    Stream<DynamicTest> nothing() {
        return Stream.empty();
    }
}
