import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GreetingTest {
    @Test
    void races() {
        ActorSystem system = ActorSystem.create();
        CompletableFuture<String> first = new CompletableFuture<>();
        system.dispatcher().execute(() -> first.complete("hello"));
        system.dispatcher().execute(() -> first.complete("goodbye"));
        first.thenRun(system::terminate);
        assertEquals("hello", first.join());
    }

    @Test
    void hasTheSettings() {
        assertEquals("open", System.getProperty("shop"));
        assertEquals("open", System.getenv("SHOP"));
        assertEquals("de", Locale.getDefault().getLanguage());
        assertTrue(java.sql.Date.class.getModule().isOpen("java.sql", getClass().getModule()));
        assertEquals(System.getProperty("task").equals("heddleTest"), Boolean.getBoolean("heddle.test"));
    }

    @Test
    @Tag("broken")
    void excludedByTag() {
        fail();
    }

    @Test
    void excludedByName() {
        fail();
    }
}
