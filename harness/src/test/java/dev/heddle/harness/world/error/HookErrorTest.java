package dev.heddle.harness.world.error;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class HookErrorTest {
    private static String message(Throwable thrown) {
        return HookError.threw("com.example.ShopScenario.define", thrown).getMessage();
    }

    @Test
    void aMissingClassIsNamedWithTheFix() {
        assertEquals("com.example.ShopScenario.define needs the class com.example.Shop, which is not on the classpath;"
                + " add the directory or jar that contains it", message(new NoClassDefFoundError("com/example/Shop")));
    }

    @Test
    void aClassThatCannotBeInitializedIsNotMissing() {
        assertTrue(message(new NoClassDefFoundError("Could not initialize class com.example.Shop"))
                .startsWith("com.example.ShopScenario.define threw java.lang.NoClassDefFoundError: Could not"));
    }

    private static Throwable withoutStack(Throwable thrown) {
        thrown.setStackTrace(new StackTraceElement[0]);
        return thrown;
    }

    @Test
    void aMessageThatAWrapperRepeatsIsShownOnce() {
        Throwable root = withoutStack(new Error("no bean of type Clock"));
        assertEquals("com.example.ShopScenario.define threw java.lang.Exception: cannot create Shop, caused by"
                + " java.lang.Error: no bean of type Clock",
                message(withoutStack(new Exception("cannot create Shop: no bean of type Clock", root))));
    }

    @Test
    void allCausesAreNamedOnce() {
        Throwable root = withoutStack(new Error("db.url is missing"));
        Throwable wrapper = withoutStack(new Exception(root));
        assertEquals("com.example.ShopScenario.define threw java.lang.IllegalStateException: cannot start, caused by"
                + " java.lang.Exception: java.lang.Error: db.url is missing",
                message(withoutStack(new IllegalStateException("cannot start", wrapper))));
    }
}
