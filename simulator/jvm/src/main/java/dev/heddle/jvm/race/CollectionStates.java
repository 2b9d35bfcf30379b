package dev.heddle.jvm.race;

import dev.heddle.jvm.rewriting.Memory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The state of a collection that decides the outcome of a call. It is inspected only if that takes no lock, needs no
 * identity hash, changes nothing and runs no application code.
 */
final class CollectionStates {
    private static final List<Class<?>> HASHED =
            List.of(HashMap.class, LinkedHashMap.class, ConcurrentHashMap.class, HashSet.class, LinkedHashSet.class);
    private static final List<Class<?>> KEYS = List.of(String.class, Integer.class, Long.class, UUID.class);
    private static final List<Class<?>> QUEUES =
            List.of(ArrayDeque.class, LinkedList.class, PriorityQueue.class, LinkedBlockingQueue.class);
    private static final Set<String> BY_KEY = Set.of("add", "remove", "get", "getOrDefault", "put", "putIfAbsent",
            "containsKey", "compute", "computeIfAbsent", "computeIfPresent", "merge", "replace");
    private static final Set<String> TAKING =
            Set.of("poll", "pollFirst", "pollLast", "peek", "take", "pop", "remove", "removeFirst", "isEmpty");

    private CollectionStates() {}

    /** Returns a clause template that adds the state, if it is known, to the collection's description. */
    static String before(Access.OfCall call) {
        Object receiver = call.receiver() instanceof ConcurrentHashMap.KeySetView<?, ?> keys ? keys.getMap()
                : call.receiver();
        Object key = call.key();
        if (key != null && KEYS.contains(key.getClass()) && canLookUp(receiver, key)
                && (BY_KEY.contains(call.method())
                        || (call.receiver() instanceof Set && call.method().equals("contains")))) {
            boolean present = receiver instanceof Map<?, ?> map ? map.containsKey(key)
                    : ((Set<?>) receiver).contains(key);
            return present ? "%s, which contains the key" : "%s, which lacks the key";
        } else if (receiver instanceof ThreadLocal) {
            return "%s, which has a separate value in each thread";
        } else if (call.method().equals("size") && receiver instanceof Collection<?> elements
                && (QUEUES.contains(receiver.getClass()) || receiver.getClass() == ArrayList.class)) {
            return "%s, whose size is " + elements.size();
        }
        return TAKING.contains(call.method()) && isEmptyQueue(receiver) ? "%s, which is empty" : "%s";
    }

    private static boolean canLookUp(Object receiver, Object key) {
        if (receiver.getClass() != TreeMap.class) {
            return HASHED.contains(receiver.getClass());
        }
        TreeMap<?, ?> sorted = (TreeMap<?, ?>) receiver;
        return sorted.comparator() == null && (sorted.isEmpty() || sorted.firstKey().getClass() == key.getClass());
    }

    private static boolean isEmptyQueue(Object queue) {
        if (queue.getClass() != ConcurrentLinkedQueue.class) {
            return QUEUES.contains(queue.getClass()) && ((Collection<?>) queue).isEmpty();
        }
        // Its isEmpty advances the head, which would change the preemption points of later calls.
        Object node = read(queue, "head");
        while (node != null && read(node, "item") == null && read(node, "next") != node) {
            node = read(node, "next");
        }
        return node == null;
    }

    private static Object read(Object object, String field) {
        return Memory.UNSAFE.getReference(object, Memory.offset(object.getClass(), field));
    }
}
