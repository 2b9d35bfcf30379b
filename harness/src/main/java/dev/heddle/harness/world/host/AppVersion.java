package dev.heddle.harness.world.host;

import java.util.Locale;

/** A version of the application on a node. */
public enum AppVersion {
    /** The version of a node that is never upgraded. */
    ONLY,
    OLD,
    NEW;

    /** Returns the name used in explanations, such as {@code the old version}. */
    public String words() {
        return "the " + name().toLowerCase(Locale.ROOT) + " version";
    }

    /** Returns the name of a node's process, such as {@code n1} or {@code n1 in the old version}. */
    public String nameOn(String node) {
        return this == ONLY ? node : node + " in " + words();
    }
}
