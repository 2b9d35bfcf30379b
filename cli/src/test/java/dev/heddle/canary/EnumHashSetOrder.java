package dev.heddle.canary;

import java.util.HashSet;
import java.util.List;

/** Sends a message that depends on the iteration order of a hash set of enums, which hash by identity. */
public final class EnumHashSetOrder extends Canary {
    public EnumHashSetOrder() {
        super(() -> new HashSet<>(List.of(Thread.State.values())).toString());
    }
}
