package dev.heddle.system.journal;

import dev.heddle.harness.host.AppVersion;

/** An object outside of its process. */
public sealed interface StoredObject {
    /** An object as the application's serializer has written it. */
    record Serialized(int serializer, String manifest, byte[] bytes, AppVersion writer) implements StoredObject {}

    /**
     * An object in a journal that does not serialize.
     *
     * @param loader the class loader of the process that has stored it
     */
    record Unserialized(Object object, ClassLoader loader) implements StoredObject {}
}
