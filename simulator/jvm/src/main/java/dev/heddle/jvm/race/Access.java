package dev.heddle.jvm.race;

import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.jvm.rewriting.Handlers;
import dev.heddle.jvm.rewriting.RewriterOwner;
import dev.heddle.jvm.rewriting.Scope;
import java.util.HashSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A memory operation that a thread is about to perform. */
public sealed interface Access {
    /** Returns the object that holds the memory, or null for a static field. */
    Object target();

    /** Returns true if this access races with another to the same target. May call {@code hashCode} on a key. */
    boolean conflictsWith(Access other);

    /** Returns false if a race on this access may be intentional. */
    boolean isHarmful();

    /** Returns a description of the memory location. */
    String subject();

    /** Returns a description of the operation. */
    String action();

    /**
     * A field access.
     *
     * @param name the declaring class's internal name, a dot, and the name of a non-volatile field
     */
    record OfField(Object target, String name, boolean writes) implements Access {
        @Override
        public boolean conflictsWith(Access other) {
            return other instanceof OfField field && name.equals(field.name) && (writes || field.writes);
        }

        @Override
        public boolean isHarmful() {
            return target != null && isActor(target.getClass()) && !isOfLibrary(target.getClass());
        }

        /** Returns the field as {@code Cart.count}, or an empty string for a captured variable. */
        public String shortName() {
            return name.startsWith("scala/runtime/") ? "" : name.substring(name.lastIndexOf('/') + 1);
        }

        /** Returns true if a library class declares the field, or scalac added it for a library trait. */
        private boolean isOfLibrary(Class<?> type) {
            if (type == null) {
                return false;
            }
            if (isLibrary(type) && declaresField(type)) {
                return true;
            }
            return isOfLibrary(type.getSuperclass()) || Stream.of(type.getInterfaces()).anyMatch(this::isOfLibrary);
        }

        private boolean isLibrary(Class<?> type) {
            return target.getClass().getClassLoader() instanceof RewriterOwner loader
                    && loader.scope(type.getName()) != Scope.APPLICATION
                    && !SpecialCase.HOLDS_STATE_OF_ACTOR.appliesTo(type.getName());
        }

        private boolean declaresField(Class<?> type) {
            String setter = name.substring(name.lastIndexOf('.') + 1) + "_$eq";
            return type.isInterface()
                    ? Stream.of(type.getDeclaredMethods()).anyMatch(method -> method.getName().equals(setter))
                    : name.startsWith(type.getName().replace('.', '/') + ".");
        }

        private static boolean isActor(Class<?> type) {
            return type != null && (SpecialCase.ACTOR.appliesTo(type.getName()) || isActor(type.getSuperclass())
                    || Stream.of(type.getInterfaces()).anyMatch(OfField::isActor));
        }

        @Override
        public String subject() {
            if (shortName().isEmpty()) {
                return "a captured variable";
            }
            return (isHarmful() ? "the actor's field " : "the field ") + shortName();
        }

        @Override
        public String action() {
            return writes ? "writes it" : "reads it";
        }
    }

    /** An array element access. */
    record OfElement(Object target, int index, boolean writes) implements Access {
        @Override
        public boolean conflictsWith(Access other) {
            return other instanceof OfElement element && index == element.index && (writes || element.writes);
        }

        @Override
        public boolean isHarmful() {
            return false;
        }

        @Override
        public String subject() {
            return "an element of " + target.getClass().getSimpleName();
        }

        @Override
        public String action() {
            return writes ? "writes it" : "reads it";
        }
    }

    /**
     * A call to a mutable object. It can race only if the object is not thread-safe.
     *
     * @param receiver the target, or one of its views or iterators
     * @param key the first argument if it is an object, or else null
     */
    record OfCall(Object target, Object receiver, String method, Object key) implements Access {
        @Override
        public boolean conflictsWith(Access other) {
            if (!(other instanceof OfCall call)) {
                return false;
            }
            CallEffect own = CallEffect.of(this);
            CallEffect theirs = CallEffect.of(call);
            if (own == CallEffect.UNKNOWN || theirs == CallEffect.UNKNOWN) {
                return false;
            } else if (own == CallEffect.CHANGES || theirs == CallEffect.CHANGES) {
                return true;
            }
            return own != CallEffect.READS && theirs != CallEffect.READS && receiver == call.receiver
                    && Objects.equals(key, call.key);
        }

        /** Returns false for a size check, which is at worst stale. */
        @Override
        public boolean isHarmful() {
            return !method.matches("size|length|isEmpty|nonEmpty");
        }

        @Override
        public String subject() {
            Class<?> type = (receiver instanceof HashSet || receiver instanceof TreeSet ? receiver : target).getClass();
            String name = UnsafeObjects.libraryClass(type).getName().replaceAll(".*\\.|\\$.*", "")
                    .replaceFirst(".*VarHandle.*", "VarHandle");
            return ("AEIOU".indexOf(name.charAt(0)) < 0 ? "a " : "an ") + name;
        }

        @Override
        public String action() {
            return readsAll() ? "reads all of it" : "calls " + operator();
        }

        boolean readsAll() {
            return method.equals(Handlers.READS_ALL);
        }

        /** Returns the name of the method as it is written in Java or Scala. */
        String operator() {
            return method.replace("$plus", "+").replace("$minus", "-").replace("$eq", "=").replace("$colon", ":");
        }
    }
}
