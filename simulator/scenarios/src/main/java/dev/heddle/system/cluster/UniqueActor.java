package dev.heddle.system.cluster;

import java.util.Locale;

/**
 * An actor that should have only one running instance in a cluster.
 *
 * @param name a singleton's name, or an entity's type and id
 */
public record UniqueActor(Kind kind, String name) {
    /** The mechanisms that keep an actor unique. */
    public enum Kind {
        SINGLETON,
        ENTITY
    }

    /** Returns the value shown in a node's fields, such as {@code singleton job}. */
    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + " " + name;
    }
}
