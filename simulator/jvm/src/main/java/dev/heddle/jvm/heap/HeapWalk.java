package dev.heddle.jvm.heap;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.log.HeapInspector.Kind;
import dev.heddle.harness.world.log.HeapInspector.Origin;
import dev.heddle.harness.world.log.HeapInspector.Value;
import dev.heddle.jvm.heap.Layout.Role;
import dev.heddle.jvm.heap.Layout.Slot;
import dev.heddle.jvm.rewriting.Memory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A breadth-first walk over the objects of one party. It reads memory, and calls no method of those objects. */
final class HeapWalk {
    private static final int MAX_OBJECTS = 8_000;
    private static final int MAX_DEPTH = 30;
    private static final int MAX_ELEMENTS = 50;
    /** The most nodes and arrays of one collection that are read. */
    private static final int MAX_PARTS = 2_000;
    private static final int MAX_STRING = 60;
    private static final int MAX_CAUSES = 16;

    /** The fields in which the JDK and Scala wrap a single value. A path leaves them out. */
    private static final Set<String> WRAPPING = Set.of("value", "sync", "state", "elem", "result");

    private final List<InspectedActor> actors;
    private final Predicate<String> isApplication;
    private final Optional<Set<String>> route;
    private final Visited visited = new Visited();
    private final Deque<Place> queue = new ArrayDeque<>();
    private final Map<String, Value> values = new LinkedHashMap<>();

    /** @param mapKey the string before this element of a collection, which is its key if that is a map */
    private record Place(String path, Origin origin, Object object, String mapKey) {
        Place(String path, Origin origin, Object object) {
            this(path, origin, object, "");
        }

        /** Returns true if the key, or any name on the way to a string, marks it as a secret. */
        boolean isSecret(String text) {
            Stream<String> names = Stream.concat(Stream.of(path.split("[^\\w]+")), origin.route().stream());
            return Stream.concat(names, Stream.of(mapKey)).anyMatch(name -> Secrets.isSecret(name, text));
        }
    }

    /** A set of objects that gives them no identity hashes, because that would change the execution. */
    private static final class Visited {
        private final Map<String, List<Object>> byClass = new HashMap<>();
        private int size;

        boolean add(Object object) {
            List<Object> alike = byClass.computeIfAbsent(object.getClass().getName(), any -> new ArrayList<>());
            for (Object known : alike) {
                if (known == object) {
                    return false;
                }
            }
            size++;
            return alike.add(object);
        }
    }

    /** @param route the only fields to follow, if present */
    HeapWalk(List<InspectedActor> actors, Predicate<String> isApplication, Optional<Set<String>> route) {
        this.isApplication = isApplication;
        this.actors = actors;
        this.route = route;
    }

    /** Adds an object that no variable holds. */
    void addRoot(String name, Object object) {
        queue.add(new Place(name, Origin.NONE, object));
    }

    void addStaticField(Class<?> owner, String name, Object value) {
        String id = owner.getName() + "." + name;
        if (follows(id)) {
            queue.add(new Place(Layout.nameOf(owner) + "." + name, new Origin(id, List.of(id), true), value));
        }
    }

    /** Adds the fields that a subclass of a thread declares, and the code that the thread runs. */
    void addThread(Thread thread) {
        addFields(new Place("a thread", Origin.NONE, thread));
        read(thread, Thread.class, "holder").flatMap(holder -> read(holder, holder.getClass(), "task"))
                .ifPresent(code -> addRoot("a thread", code));
    }

    private static Optional<Object> read(Object object, Class<?> owner, String field) {
        return Optional.ofNullable(Memory.UNSAFE.getReference(object, Memory.offset(owner, field)));
    }

    private boolean follows(String field) {
        return route.isEmpty() || route.get().contains(field);
    }

    List<Value> values() {
        while (!queue.isEmpty()) {
            visit(queue.remove());
        }
        return List.copyOf(values.values());
    }

    private void visit(Place place) {
        Object object = place.object;
        if (object == null || object instanceof Boolean || isBoxedNumber(object)) {
            add(place, String.valueOf(object), Kind.PLAIN);
        } else if (object instanceof String text) {
            String masked = place.isSecret(text) ? Secrets.MASKED : Secrets.mask(text);
            add(place, '"' + Excerpt.of(StableText.of(masked), MAX_STRING) + '"', Kind.PLAIN);
        } else if (object instanceof Enum<?> constant) {
            add(place, constant.name(), Kind.PLAIN);
        } else if (object instanceof Throwable thrown) {
            add(place, Layout.of(rootCause(thrown)).name(), describe(thrown), Kind.EXCEPTION);
        } else {
            visitObject(place, Layout.of(object));
        }
    }

    private static boolean isBoxedNumber(Object object) {
        return object instanceof Number && object.getClass().getName().startsWith("java.lang.");
    }

    private void visitObject(Place place, Layout layout) {
        boolean isPrimitiveArray = place.object.getClass().isArray() && !(place.object instanceof Object[]);
        if (layout.role() == Role.IGNORED || isPrimitiveArray) {
            return;
        }
        if (layout.role() == Role.ACTOR_REFERENCE) {
            addReference(place);
        } else if (layout.role() == Role.COLLECTION) {
            addCollection(place);
        } else {
            if (layout.role() != Role.WRAPPER) {
                add(place, layout.name(), Kind.SHAPE);
            }
            descend(place, () -> addFields(place));
        }
    }

    /** Adds an object's contents, unless a limit is reached or they have been added before. */
    private void descend(Place place, Runnable addContents) {
        if (place.origin.route().size() >= MAX_DEPTH || visited.size >= MAX_OBJECTS) {
            return;
        }
        boolean isFirstVisit = visited.add(place.object);
        if (isFirstVisit) {
            addContents.run();
        }
    }

    private void addReference(Place place) {
        Optional<InspectedActor> target = actors.stream().filter(one -> one.isReferredToBy(place.object)).findFirst();
        if (target.isEmpty()) {
            add(place, "an actor", Kind.SHAPE);
            return;
        }
        String name = target.get().name();
        String withoutNode = name.substring(name.indexOf('/') + 1);
        if (target.get().state().isEmpty()) {
            add(place, withoutNode + " (stopped)", name + " (stopped)", Kind.STOPPED_ACTOR);
        } else {
            add(place, withoutNode, name, Kind.RUNNING_ACTOR);
        }
    }

    private void addCollection(Place place) {
        List<Object> elements = elementsOf(place.object);
        // The keys and the values of a map count alike, so the number is only good for a comparison.
        add(place, elements.isEmpty() ? "empty" : Quantity.of(elements.size(), "item"),
                elements.isEmpty() ? "empty" : "not empty", Kind.SHAPE);
        if (!elements.isEmpty()) {
            descend(place, () -> addElements(place, elements));
        }
    }

    private void addElements(Place collection, List<Object> elements) {
        String path = collection.path + "[]";
        for (int i = 0; i < Math.min(MAX_ELEMENTS, elements.size()); i++) {
            String key = i > 0 && elements.get(i - 1) instanceof String text ? text : "";
            queue.add(new Place(path, collection.origin, elements.get(i), key));
        }
        if (elements.size() > MAX_ELEMENTS) {
            add(new Place(path, collection.origin, collection.object), Value.MORE, Kind.SHAPE);
        }
    }

    private static List<Object> elementsOf(Object collection) {
        List<Object> elements = new ArrayList<>();
        Visited seen = new Visited();
        Deque<Object> parts = new ArrayDeque<>(List.of(collection));
        while (!parts.isEmpty() && seen.size < MAX_PARTS) {
            Object part = parts.remove();
            if (!seen.add(part)) {
                continue;
            }
            for (Object inside : referencesIn(part).filter(HeapWalk::isContent).toList()) {
                Role role = Layout.of(inside).role();
                if ((role == Role.COLLECTION && !(inside instanceof byte[])) || role == Role.COLLECTION_PART) {
                    parts.add(inside);
                } else {
                    elements.add(inside);
                }
            }
        }
        return elements;
    }

    private static Stream<Object> referencesIn(Object part) {
        if (part instanceof Object[] array) {
            return Arrays.stream(array);
        }
        return Layout.of(part).slots().stream().filter(slot -> !slot.field().getType().isPrimitive())
                .map(slot -> slot.valueIn(part));
    }

    /** Returns false for the placeholders, locks and counters inside a collection. */
    private static boolean isContent(Object inside) {
        return inside != null && inside.getClass() != Object.class && Layout.of(inside).role() != Role.IGNORED
                && !inside.getClass().getName().matches("java\\.util\\.concurrent\\.locks\\..*|.*CounterCell");
    }

    private void addFields(Place place) {
        Layout layout = Layout.of(place.object);
        for (Slot slot : layout.slots()) {
            if (follows(slot.id())) {
                queue.add(placeOf(slot, place, layout));
            }
        }
    }

    private Place placeOf(Slot slot, Place owner, Layout layout) {
        Object value = slot.valueIn(owner.object);
        Class<?> declarer = slot.field().getDeclaringClass();
        List<String> longerRoute = Stream.concat(owner.origin.route().stream(), Stream.of(slot.id())).toList();
        boolean isOwn = isApplication.test(declarer.getName().split("\\$\\$Lambda", 2)[0]);
        boolean isNamed = layout.role() == Role.NAMED || owner.object instanceof Thread;
        boolean isVariable = !slot.isFinal() || isMutableContainer(value) || owner.origin.variable().isEmpty();
        if (isNamed && isVariable) {
            String path = Layout.nameOf(declarer) + "." + slot.label();
            return new Place(path, new Origin(slot.id(), longerRoute, isOwn), value);
        }
        Origin origin = new Origin(owner.origin.variable(), longerRoute, isOwn || owner.origin.isOfApplication());
        if (layout.role() == Role.LAMBDA) {
            return new Place("the captured " + slot.label() + " of " + layout.name(), origin, value);
        }
        boolean holdsCode = value != null && Set.of(Role.WRAPPER, Role.LAMBDA).contains(Layout.of(value).role());
        boolean isLeftOut = layout.role() == Role.WRAPPER ? holdsCode : !isNamed && WRAPPING.contains(slot.label());
        return new Place(isLeftOut ? owner.path : owner.path + "." + slot.label(), origin, value);
    }

    private static boolean isMutableContainer(Object value) {
        String type = value == null ? "" : value.getClass().getName();
        return type.startsWith("scala.collection.mutable.") || type.startsWith("scala.collection.concurrent.")
                || (type.startsWith("java.util.") && !type.matches("java\\.util\\.(Immutable|Optional|UUID).*"));
    }

    private void add(Place place, String text, Kind kind) {
        add(place, text, text, kind);
    }

    private void add(Place place, String key, String text, Kind kind) {
        values.putIfAbsent(place.path + "=" + key, new Value(place.path, key, text, kind, place.origin));
    }

    /** Returns the class and the message of an exception's root cause. */
    static String describe(Throwable thrown) {
        Throwable cause = rootCause(thrown);
        return Layout.of(cause).name() + read(cause, Throwable.class, "detailMessage")
                .map(message -> ": " + Excerpt.ofValue(StableText.of((String) message))).orElse("");
    }

    private static Throwable rootCause(Throwable thrown) {
        Throwable root = thrown;
        for (int depth = 0; depth < MAX_CAUSES; depth++) {
            root = (Throwable) read(root, Throwable.class, "cause").orElse(root);
        }
        return root;
    }
}
