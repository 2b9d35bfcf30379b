package dev.heddle.system.journal;

import dev.heddle.harness.world.host.AppVersion;

/** An object stored outside its process. */
public sealed interface StoredObject {
    /** An object as written by the application's serializer. */
    record Serialized(int serializer, String manifest, byte[] bytes, AppVersion writer) implements StoredObject {}

    /**
     * An object in a journal that does not serialize.
     *
     * @param loader the class loader of the process that stored it
     */
    record Unserialized(Object object, ClassLoader loader) implements StoredObject {}
}
