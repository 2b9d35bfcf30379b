package dev.heddle.harness.support.text;

import dev.heddle.harness.support.text.Parts.Form;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A renderer that converts objects to text that is the same in every JVM.
 *
 * <p>An object's own {@code toString} is used unless it shows an identity hash. Otherwise, and for collections, records
 * and case classes, the text is built from the object's contents: {@code Store{amount=2}}. Sets and maps without a
 * defined order are sorted by their elements' text. An ellipsis replaces cycles and parts beyond the depth or size
 * limit. If a method of an object throws, the text names the exception instead of that object's contents.
 *
 * <p>{@link #capture} takes a snapshot of a mutable object for rendering later.
 */
public final class ObjectText {
    private static final int MAX_DEPTH = 10;
    private static final int MAX_OBJECTS = 1_000;
    private static final String ELLIPSIS = "…";

    /** The placeholder for a part that exceeds the depth or size limit. */
    private static final Object CUT = new OwnText(ELLIPSIS, null);

    /**
     * A snapshot of an object that overrides {@code toString}.
     *
     * @param parts the snapshots of its parts if some are thread-safe, otherwise null
     */
    private record OwnText(String text, @Nullable Parts parts) {
        @Override
        public String toString() {
            return text;
        }
    }

    /** A snapshot of a thread-safe object, such as an {@code AtomicLong}. */
    private record ThreadSafe(Object original, Object snapshot) {}

    /** The chain of objects from the root to the object being rendered. */
    private final Deque<Object> path = new ArrayDeque<>();
    private int objects;
    private int threadSafeObjects;

    private boolean exact;

    private ObjectText() {}

    /**
     * Returns the text of an object or of a {@linkplain #capture snapshot}. Secret fields of case classes are masked,
     * because the text lacks the keys by which they could be masked later.
     */
    public static String of(Object object) {
        return text(object, false);
    }

    /** Returns the text of an object without any masks, for a property that parses it. */
    public static String exact(Object object) {
        return text(object, true);
    }

    private static String text(Object object, boolean exact) {
        boolean snapshot = object instanceof Parts || object instanceof OwnText || object instanceof ThreadSafe;
        String own = snapshot ? null : ObjectType.of(object).ownText(object);
        if (own != null) {
            return own;
        }
        StringBuilder out = new StringBuilder();
        ObjectText renderer = new ObjectText();
        renderer.exact = exact;
        renderer.append(object, out);
        return out.toString();
    }

    /**
     * Reports the name and value of each field of an application object, superclass fields first. Fields that
     * hold library objects, such as a logger or an actor's context, are left out.
     *
     * @param changing true to leave out fields that never change, such as a name that the constructor sets
     */
    public static void fields(Object object, boolean changing, BiConsumer<String, Object> field) {
        Fields.of(object.getClass()).forEach((known, name) -> {
            Object value = ClassFields.value(known, object);
            ObjectType type = ObjectType.of(value);
            boolean fixed = Modifier.isFinal(known.getModifiers()) && type.isConstant();
            if (type.isData() && !(changing && fixed)) {
                field.accept(name, value);
            }
        });
    }

    /** Returns a snapshot for {@link #of} and {@link #differ}, or the object itself if it is immutable. */
    public static Object capture(Object object) {
        return ObjectType.of(object).isConstant() ? object : new ObjectText().captured(object);
    }

    /**
     * Returns true if two snapshots render differently.
     *
     * @param sharedMemory true to ignore changes within thread-safe objects
     */
    public static boolean differ(Object before, Object after, boolean sharedMemory) {
        return !same(before, after, sharedMemory) && !of(before).equals(of(after));
    }

    private void append(Object object, StringBuilder out) {
        if (object instanceof ThreadSafe safe) {
            append(safe.snapshot(), out);
        } else if (object instanceof OwnText own) {
            out.append(isTooMuch(object) ? ELLIPSIS : own.text());
        } else if (isTooMuch(object)) {
            out.append(ELLIPSIS);
        } else if (object instanceof Parts parts) {
            path.push(object);
            append(parts, out);
            path.pop();
        } else {
            ObjectType type = ObjectType.of(object);
            String own = type.ownText(object);
            Parts parts = own == null ? type.parts(object) : null;
            if (parts == null) {
                out.append(own == null ? ObjectType.text(object) : own);
            } else {
                path.push(object);
                append(parts, out);
                path.pop();
            }
        }
    }

    private void append(Parts parts, StringBuilder out) {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < parts.values().length; i++) {
            StringBuilder text = new StringBuilder(parts.form().label(i));
            append(parts.values()[i], text);
            texts.add(exact ? text.toString() : parts.form().masked(i, text.toString()));
        }
        Form form = parts.form();
        if (isCutArbitrarily(parts)) {
            texts = List.of(ELLIPSIS);
        } else if (form.sorted()) {
            texts.sort(null);
        }
        out.append(form.open()).append(String.join(form.separator(), texts)).append(form.close());
    }

    /** Returns a snapshot, or the object itself if it is immutable. */
    private Object captured(Object object) {
        if (object instanceof Parts pair) {
            return capture(pair) ? pair : new Parts(pair.form(), pair.values());
        }
        ObjectType type = ObjectType.of(object);
        if (type.isThreadSafe()) {
            threadSafeObjects++;
        }
        if (type.isConstant()) {
            return object;
        }
        Object snapshot = isTooMuch(object) ? CUT : captured(object, type);
        return type.isThreadSafe() && snapshot != object ? new ThreadSafe(object, snapshot) : snapshot;
    }

    private Object captured(Object object, ObjectType type) {
        Parts parts = type.parts(object);
        if (parts == null) {
            return new OwnText(of(object), null);
        }
        int threadSafeBefore = threadSafeObjects;
        path.push(object);
        boolean constant = capture(parts) && type.isFixed();
        path.pop();
        if (isCutArbitrarily(parts)) {
            return CUT;
        } else if (constant) {
            return object;
        }
        String own = type.ownText(object);
        if (own == null) {
            return parts;
        }
        boolean hasThreadSafePart = threadSafeObjects > threadSafeBefore;
        return new OwnText(own, hasThreadSafePart ? parts : null);
    }

    /** Replaces mutable parts with snapshots. Returns true if all parts are immutable. */
    private boolean capture(Parts parts) {
        boolean constant = true;
        for (int i = 0; i < parts.values().length; i++) {
            Object value = parts.values()[i];
            parts.values()[i] = captured(value);
            constant &= parts.values()[i] == value;
        }
        return constant;
    }

    /** Returns true if the size limit was reached within an unordered collection, at an arbitrary element. */
    private boolean isCutArbitrarily(Parts parts) {
        return parts.form().sorted() && objects > MAX_OBJECTS;
    }

    private boolean isTooMuch(Object object) {
        objects++;
        // A recording renders each node's state after every step, and a stream would take a third of that time.
        for (Object outer : path) {
            if (outer == object) {
                return true;
            }
        }
        return objects > MAX_OBJECTS || path.size() == MAX_DEPTH;
    }

    private static boolean same(Object before, Object after, boolean sharedMemory) {
        if (before == after || before == CUT || after == CUT) {
            return true;
        } else if (before instanceof ThreadSafe one && after instanceof ThreadSafe other) {
            return (sharedMemory && one.original() == other.original())
                    || same(one.snapshot(), other.snapshot(), sharedMemory);
        } else if (before instanceof OwnText one && after instanceof OwnText other && one.text().equals(other.text())) {
            return true;
        } else if (sharedMemory && before instanceof OwnText own && own.parts() != null) {
            return same(own.parts(), after, true);
        } else if (sharedMemory && after instanceof OwnText own && own.parts() != null) {
            return same(before, own.parts(), true);
        } else if (before instanceof Parts some && after instanceof Parts others) {
            int length = some.values().length;
            return some.form() == others.form() && length == others.values().length && IntStream.range(0, length)
                    .allMatch(i -> same(some.values()[i], others.values()[i], sharedMemory) || some.isEmptyCache(i));
        }
        return (before instanceof Number || before instanceof String || before instanceof Boolean
                || before instanceof Character) && before.equals(after);
    }
}
