package dev.heddle.canary;

import java.util.Set;

/** Sends a message that depends on the iteration order of {@code Set.of}, which varies between JVMs. */
public final class SetOfOrder extends Canary {
    public SetOfOrder() {
        super(() -> Set.of("p", "q", "r", "s", "t", "u", "v", "w").toString());
    }
}
