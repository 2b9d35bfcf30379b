package dev.heddle.jvm.race;

import dev.heddle.jvm.rewriting.Memory;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The effect of a call on an object that is not thread-safe. When in doubt, the milder effect is assumed, to avoid
 * false alarms.
 */
public enum CallEffect {

    /** The effect is unknown: the method may not access the contents, or may take a lock first. */
    UNKNOWN,
    READS,
    /** The call changes only the value of one key, or the position of one iterator. */
    UPDATES,
    CHANGES;

    private static final Set<String> INERT = names("getClass wait notify notifyAll keySet values entrySet"
            + " spliterator comparator descendingMap descendingKeySet navigableKeySet reversed view keys"
            + " headMap tailMap subMap equals asJava toPattern getTimeZone getAlgorithm getDigestLength pattern");
    private static final Set<String> ADDING = names("add addAll addFirst addLast addOne offer offerFirst offerLast push"
            + " put putAll putIfAbsent compute computeIfAbsent merge getOrElseUpdate update updateWith append appendAll"
            + " prepend insert enqueue $plus$eq $plus$plus$eq $plus$eq$colon");
    private static final Set<String> REMOVING = names("remove removeFirst removeLast removeHead poll pollFirst pollLast"
            + " pollFirstEntry pollLastEntry pop dequeue clear sort delete deleteCharAt setLength subtractOne"
            + " $minus$eq $minus$minus$eq removeIf removeAll retainAll filterInPlace dequeueAll dropInPlace shuffle");
    /** The methods of formats, matchers, digests, calendars and bit sets that keep working state in the object. */
    private static final Set<String> WORKING = names("format parse parseObject applyPattern setTimeZone reset find"
            + " matches digest update setTime setTimeInMillis add set flip");
    /** The methods of maps and sets whose first argument is a key, and those that replace the value of that key. */
    private static final Set<String> REPLACING = names("put compute merge update updateWith");
    private static final Set<String> KEYED = names("add addOne putIfAbsent computeIfAbsent getOrElseUpdate remove"
            + " subtractOne $plus$eq $minus$eq " + String.join(" ", REPLACING));

    private static Set<String> names(String words) {
        return new HashSet<>(List.of(words.split(" ")));
    }

    /** Returns false if a method with this name usually only reads. */
    public static boolean mayChange(String method) {
        return ADDING.contains(method) || REMOVING.contains(method) || WORKING.contains(method);
    }

    static CallEffect of(Access.OfCall call) {
        String method = call.method();
        if (INERT.contains(method) || isOverridden(call)) {
            return UNKNOWN;
        } else if (UnsafeObjects.hasWorkingState(call.target())) {
            return WORKING.contains(method) ? CHANGES : UNKNOWN;
        } else if (method.equals("next")) {
            return UPDATES;
        } else if (call.receiver() instanceof LinkedHashMap<?, ?> map && method.equals("get") && map.size() > 1) {
            boolean reorders = Memory.UNSAFE.getBoolean(map, Memory.offset(LinkedHashMap.class, "accessOrder"));
            return reorders && map.containsKey(call.key()) ? CHANGES : READS;
        } else if (call.receiver() instanceof Map<?, ?> map && method.matches("computeIfPresent|replace")) {
            return map.containsKey(call.key()) ? UPDATES : READS;
        } else if (!addsOrRemoves(method) || isUnmodifiable(call.receiver())) {
            return READS;
        }
        try {
            return ofMutator(call.receiver(), method, call.key());
        } catch (ReflectiveOperationException | RuntimeException failsAnyway) {
            return UNKNOWN;
        }
    }

    private static boolean addsOrRemoves(String method) {
        return ADDING.contains(method) || REMOVING.contains(method);
    }

    /**
     * Returns the effect of a method that adds or removes. A call that changes nothing, such as removing an
     * absent key, only reads.
     */
    private static CallEffect ofMutator(Object receiver, String method, Object argument)
            throws ReflectiveOperationException {
        Boolean present = KEYED.contains(method) ? contains(receiver, method, argument) : null;
        if (present == null) {
            boolean idle = REMOVING.contains(method) ? isEmpty(receiver)
                    : method.endsWith("All") && addsNothing(receiver, argument);
            // Scala's update replaces a sequence element, which threads may safely do at different indexes.
            return idle || method.equals("update") ? READS : CHANGES;
        }
        if (REMOVING.contains(method)) {
            return present ? CHANGES : READS;
        }
        if (!present) {
            return CHANGES;
        }
        return REPLACING.contains(method) ? UPDATES : READS;
    }

    /**
     * Returns true if the receiver contains the argument. Returns null if that does not affect the call, as when adding
     * to a list.
     */
    private static Boolean contains(Object receiver, String method, Object argument)
            throws ReflectiveOperationException {
        String type = receiver.getClass().getName();
        if (receiver instanceof Map<?, ?> map) {
            return map.containsKey(argument);
        } else if (receiver instanceof Collection<?> elements) {
            boolean canAsk = elements instanceof Set || (method.equals("remove") && argument != null);
            return canAsk ? elements.contains(argument) : null;
        } else if (!type.matches("scala\\..*(Map|Set)")) {
            return null;
        }
        boolean isPair = type.endsWith("Map") && (method.equals("addOne") || method.equals("$plus$eq"));
        Object key = isPair ? argument.getClass().getMethod("_1").invoke(argument) : argument;
        return (Boolean) receiver.getClass().getMethod("contains", Object.class).invoke(receiver, key);
    }

    private static boolean addsNothing(Object receiver, Object added) throws ReflectiveOperationException {
        if (isEmpty(added)) {
            return true;
        }
        if (receiver instanceof Set<?> set) {
            return set.containsAll((Collection<?>) added);
        }
        return receiver instanceof Map<?, ?> map && map.keySet().containsAll(((Map<?, ?>) added).keySet());
    }

    private static boolean isEmpty(Object object) throws ReflectiveOperationException {
        if (object != null && object.getClass().getName().startsWith("scala.collection.mutable.")) {
            return (Boolean) object.getClass().getMethod("isEmpty").invoke(object);
        }
        return object instanceof Collection<?> elements
                ? elements.isEmpty()
                : object instanceof Map<?, ?> map && map.isEmpty();
    }

    private static boolean isUnmodifiable(Object receiver) {
        return receiver.getClass().getName().startsWith("java.util.Collections$Unmodifiable");
    }

    /**
     * Returns true if a subclass declares its own methods, other than a cache's eviction hook. These may take a lock.
     */
    private static boolean isOverridden(Access.OfCall call) {
        Class<?> library = UnsafeObjects.libraryClass(call.target().getClass());
        return Stream.<Class<?>>iterate(call.target().getClass(), type -> type != library, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .anyMatch(
                        method -> Modifier.isPublic(method.getModifiers()) && !Modifier.isStatic(method.getModifiers())
                                && !method.getName().equals("removeEldestEntry"));
    }
}
