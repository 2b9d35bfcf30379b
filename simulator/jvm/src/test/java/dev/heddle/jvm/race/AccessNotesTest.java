package dev.heddle.jvm.race;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.world.log.StepNotes;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessNotesTest {
    @ParameterizedTest
    @CsvSource({"shop/Cart.items, 1", "shop/Cart.bitmap$0, 0", "shop/Item.__serializedSizeMemoized, 0",
        "shop/ItemProto$.scalaDescriptor, 0", "shop/Item.memoizedIsInitialized, 0", "shop/Item.label, 1",
        "shop/Cart$load$1.label, 0", "shop/Cart$load$1.L$0, 0"})
    void theCachesOfGeneratedCodeGetNoNotes(String field, int expected) {
        StepNotes notes = new StepNotes();
        notes.begin(true, "");
        try {
            new AccessNotes(notes, () -> 0, String::valueOf, any -> Optional.empty())
                    .access(new Access.OfField(null, field, true), field, true, "Cart.scala:7");

            assertEquals(expected, notes.take().size());
        } finally {
            notes.begin(false, "");
        }
    }
}
