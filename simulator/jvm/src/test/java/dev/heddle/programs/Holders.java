package dev.heddle.programs;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;

/** Objects for a walk over the heap, which leaves out those of Heddle's own packages. */
public final class Holders {
    private Holders() {}

    public record Wrapped(String value) {}

    public record Pool(Semaphore permits, List<byte[]> buffers) {}

    public record Account(List<String> passwords, Wrapped password, Map<String, String> headers, String owner) {}
}
