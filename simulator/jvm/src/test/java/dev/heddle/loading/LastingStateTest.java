package dev.heddle.loading;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Static state that executions do not renew keeps a class loader from serving another scenario. */
class LastingStateTest {
    private enum Size {
        SMALL(1);

        final int liters;

        Size(int liters) {
            this.liters = liters;
        }
    }

    private enum Switches {
        INSTANCE;

        boolean on;
    }

    private interface Registered {
        List<String> NAMES = new ArrayList<>();
    }

    private static final class Locking {
        static final Object LOCK = new Object();
    }

    private static final class Counting {
        static int count;
    }

    @Test
    void locksLast() {
        assertTrue(LastingState.isIn(Locking.class));
    }

    @Test
    void enumsInterfacesAndOrdinaryStaticFieldsDoNot() {
        assertFalse(LastingState.isIn(Size.class));
        assertFalse(LastingState.isIn(Switches.class));
        assertFalse(LastingState.isIn(Registered.class));
        assertFalse(LastingState.isIn(Counting.class));
    }
}
