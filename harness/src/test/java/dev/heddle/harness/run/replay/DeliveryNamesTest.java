package dev.heddle.harness.run.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.inject.fault.Faults;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveryNamesTest {
    private static final Map<String, String> NAMES =
            Map.of("/1", "/worker", "/n2", "/$a", "drop", "leave", "Book", "Reserve");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            deliver n2 -> n1/1 Ask[id=1, to=n2/n2] #1 | deliver n2 -> n1/worker Ask[id=1, to=n2/$a] #1
            drop n1 -> n2 drop #1                     | drop n1 -> n2 leave #1
            expire n1/1 Wrap(Book,"Book") #2          | expire n1/worker Wrap(Reserve,"Book") #2
            throw n1 during run n1/1 drop#1           | throw n1 during run n1/worker leave#1
            command c1 -> n1 Book                     | command c1 -> n1 Book
            """)
    void onlyActorsAndClassesAreRenamed(String recorded, String renamed) {
        assertEquals(renamed, DeliveryNames.replaced(Faults.VOCABULARY.parse(recorded), NAMES).line());
    }
}
