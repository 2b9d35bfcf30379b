package com.example;

import org.junit.jupiter.api.Test;

/** Runs only if it is named. */
class OutsideCheck {
    @Test
    void startsAProcess() throws Exception {
        new ProcessBuilder("docker", "run", "postgres").start();
    }
}
