package dev.heddle.harness.support.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class StableTextTest {
    @Test
    void removesIdentityHashesAndLambdaNumbers() {
        assertEquals("got java.lang.Object", StableText.of("got " + new Object()));
        assertEquals("a.B$$Lambda", StableText.of("a.B$$Lambda$14/0x00000008000c4000@7ef20235"));
        assertEquals("[I", StableText.of("[I@7ef20235"));
    }

    @Test
    void otherTextStays() {
        assertEquals("term=1 @home 5@ x", StableText.of("term=1 @home 5@ x"));
        assertEquals("null", StableText.of((Object) null));
    }

    @Test
    void exceptionInToStringIsReported() {
        Object broken = new Object() {
            @Override
            public String toString() {
                throw new IllegalStateException();
            }
        };
        assertEquals(
                broken.getClass().getName() + "{toString threw java.lang.IllegalStateException}",
                StableText.of(broken));
    }

    @Test
    void removesTheHashesOfClassLoaders() {
        assertEquals("Ping is in unnamed module of loader 'my app'; Pong is in unnamed module of loader a.Loader)",
                StableText.of("Ping is in unnamed module of loader 'my app' @49d1f1f1;"
                        + " Pong is in unnamed module of loader a.Loader @1)"));
    }
}
