package dev.heddle.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import uk.org.webcompere.systemstubs.environment.EnvironmentVariables;

/** The usual way to pass the address of a container to an application that reads its environment. */
class WithStubbedEnvironment {
    @Test
    void variables() throws Exception {
        EnvironmentVariables variables = new EnvironmentVariables("SHOP_HOST", "db");
        variables.execute(() -> {
            variables.set("SHOP_PORT", "1");
            assertEquals("db:1", System.getenv("SHOP_HOST") + ":" + System.getenv().get("SHOP_PORT"));
        });
        assertEquals(null, System.getenv("SHOP_HOST"));
    }
}
