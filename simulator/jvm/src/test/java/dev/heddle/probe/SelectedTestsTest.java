package dev.heddle.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class SelectedTestsTest {

    @Test
    void aNestedClassDoesNotSelectTheTestsAroundIt() {
        SelectedTests tests = new SelectedTests();
        tests.add("CartTest", "CartTest$Empty", "hasNoTotal", true);
        assertEquals(List.of("CartTest#Empty.hasNoTotal"), tests.names());
        tests.add(null, "CartTest", "adds", true);
        assertEquals(List.of("CartTest"), tests.names());
    }
}
