package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Tests whose failures are easy to lose. */
class Failures {
    static final class Service {
        static final int PORT = port();

        static int port() {
            throw new IllegalStateException("the setting 'port' is missing");
        }
    }

    @Test
    void asserts() {
        assert 2 + 2 == 5 : "the sum is wrong";
    }

    @Test
    void hasACause() {
        assertEquals(80, Service.PORT);
    }
}
