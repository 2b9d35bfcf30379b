package dev.heddle.system.codec;

import dev.heddle.api.Client;
import java.util.List;

/**
 * The information that commands need about an actor library's references.
 *
 * @param types the actor reference types
 * @param nobody the client in commands that are created only to be written as text
 */
public record Addresses(List<Class<?>> types, Client nobody) {

    /** The addresses of processes without an actor library. */
    public static final Addresses NONE = new Addresses(List.of(), new Client() {
        @Override
        public <R> R address(Class<R> type) {
            throw new IllegalArgumentException("a reply address requires Akka or Pekko on the classpath");
        }
    });

    /** Returns the type of a reference, or null for other objects. */
    Class<?> typeOf(Object object) {
        return types.stream().filter(type -> type.isInstance(object)).findFirst().orElse(null);
    }

    /** Returns the reference type that matches a declared class, or null if none does. */
    Class<?> typeFor(Class<?> declared) {
        return types.stream().filter(declared::isAssignableFrom).findFirst().orElse(null);
    }
}
