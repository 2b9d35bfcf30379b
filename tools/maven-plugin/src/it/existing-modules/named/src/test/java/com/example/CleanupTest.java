package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

class CleanupTest {
    @Test
    void isProvidedByTheModule() {
        assertEquals(1, ServiceLoader.load(Runnable.class).stream().count());
    }
}
