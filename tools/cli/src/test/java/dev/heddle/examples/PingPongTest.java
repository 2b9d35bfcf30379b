package dev.heddle.examples;

import org.junit.jupiter.api.Test;

/** The smallest complete example. */
class PingPongTest {
    @Test
    void onlyAnEagerPongReturnsMoreBallsThanWereServed() {
        Bundled.of("pingpong", "pong-eager").breaks("no-ball-from-nowhere", 3, 100);
        Bundled.of("pingpong").isSilent(100);
    }
}
