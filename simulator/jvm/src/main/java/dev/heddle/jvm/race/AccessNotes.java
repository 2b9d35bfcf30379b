package dev.heddle.jvm.race;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.ObjectText;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The notes about the application's memory accesses, which let an explanation trace a value back to its writer. */
public final class AccessNotes {
    private static final int MAX_PER_STEP = 5_000;
    /** The number of recently used objects that are distinguished for each variable. */
    private static final int MAX_OBJECTS = 100;
    /** The number of different calls that are noted for each collection in a step, besides the last change. */
    private static final int MAX_CALLS = 8;
    /** Matches the flags of Scala's lazy values, the state of Kotlin's coroutines, and Protobuf's caches. */
    private static final Pattern GENERATED = Pattern.compile("bitmap\\$|\\$lzy|\\.__serializedSize"
            + "|\\$\\d+\\.(label|[A-Z]\\$\\d+)$"
            + "|Proto\\$\\.(ProtoBytes|dependencies|messagesCompanions|(scala|java)Descriptor)$"
            + "|\\.memoized(IsInitialized|Size|SerializedSize|HashCode)$");

    /** Matches the methods that change a thread-safe object, besides those that {@link CallEffect} knows. */
    private static final Pattern UPDATING =
            Pattern.compile("^(set|lazySet|put|add|remove|replace|compute|take|drain|increment|decrement|reset)|And");

    /** Matches Scala's options and strict immutable collections, which change by assignment. */
    private static final Pattern SCALA_VALUE = Pattern.compile(
            "scala\\.(Some|None\\$|collection\\.immutable\\.(\\w*(Set|Map|Vector|Queue)|Nil|\\$colon)(?!.*anon).*)");

    private final StepNotes notes;
    private final LongSupplier steps;
    private final Function<Object, String> texts;
    private final Function<String, Optional<String>> accessorCallers;
    /**
     * The recently used objects of each variable. They are kept in lists, because asking for an identity hash would
     * change the execution.
     */
    private final Map<String, List<Numbered>> objects = new HashMap<>();
    private final Set<String> noted = new HashSet<>();
    /** The source locations of the branches reached so far in each class. */
    private final IdentityHashMap<boolean[], String[]> branches = new IdentityHashMap<>();
    private final Map<String, Write> lastWrites = new HashMap<>();
    /** The lines and keys of the step's calls to each collection. */
    private final Map<String, Set<String>> distinctCalls = new HashMap<>();
    private final ReceiverNames names = new ReceiverNames();
    private int calls;
    private int objectCount;
    private int writeCount;
    private long step;

    private record Numbered(Object object, int number) {}

    private record Write(int number, Supplier<Note> note) {}

    /**
     * @param steps returns a number that changes with each step
     * @param texts renders a value without affecting the execution
     * @param accessorCallers returns the calling line if the running method is the Scala accessor of a field
     */
    public AccessNotes(StepNotes notes, LongSupplier steps, Function<Object, String> texts,
            Function<String, Optional<String>> accessorCallers) {
        this.notes = notes;
        this.steps = steps;
        this.texts = texts;
        this.accessorCallers = accessorCallers;
    }

    /** Releases the application's objects. */
    public void clear() {
        objects.clear();
        lastWrites.replaceAll((variable, write) -> {
            Note note = write.note.get();
            return new Write(write.number, () -> note);
        });
    }

    /** Returns true if the current step has performed any memory access or operation. */
    public boolean hasAny() {
        return step == steps.getAsLong();
    }

    /** Counts an access or operation, and returns false once the limit per step is exceeded. */
    public boolean admits() {
        if (!hasAny()) {
            step = steps.getAsLong();
            noted.clear();
            lastWrites.clear();
            distinctCalls.clear();
            names.beginStep();
            calls = 0;
        }
        if (calls == MAX_PER_STEP) {
            return false;
        }
        calls++;
        return true;
    }

    /**
     * Records that the step has reached a branch.
     *
     * @param location finds the branch's source location, which is slow
     */
    public void branch(boolean[] flags, int probe, Supplier<String> location) {
        String[] locations = branches.computeIfAbsent(flags, any -> new String[flags.length]);
        locations[probe] = Objects.requireNonNullElseGet(locations[probe], location);
        operation(locations[probe]);
    }

    /** Records an operation on an unknown memory location. */
    public void operation(String location) {
        boolean namesLine = location.contains(":");
        if (!namesLine) {
            return;
        }
        if (noted.add(location)) {
            notes.addLazily(() -> new Note(Note.Kind.LINE, Clause.NONE, "", new Note.Site(location, "")));
        }
    }

    /** Records the first read and the last write of a variable in a step. Must be called before the access. */
    public void access(Access access, String variable, boolean writes, String location) {
        String about = variable + "#" + number(variable, access.target());
        if (access instanceof Access.OfCall call) {
            call(call, about, writes, location);
        } else if (!GENERATED.matcher(variable).find()) {
            boolean ofScala = location.contains(".scala:") && (writes || !noted.contains(about));
            add(about, "", writes, ofScala ? accessorCallers.apply(variable).orElse(location) : location,
                    () -> clause(access));
        }
    }

    /** Like {@link #access}, for a call that cannot race. Only a collection's first argument is shown. */
    public void threadSafeCall(Object receiver, String method, Object first, String location) {
        String type = receiver instanceof ThreadLocal ? Note.THREAD_LOCAL : receiver.getClass().getName();
        String variable = type + "#" + number(type, receiver);
        boolean takesHolder = receiver instanceof VarHandle handle ? !handle.coordinateTypes().isEmpty()
                : type.contains("FieldUpdater");
        Object key = receiver instanceof Map || receiver instanceof Collection ? first : null;
        call(new Access.OfCall(receiver, receiver, method, key),
                takesHolder ? variable + "#" + number(variable, first) : variable,
                CallEffect.mayChange(method) || UPDATING.matcher(method).find(), location);
    }

    private void call(Access.OfCall call, String about, boolean writes, String location) {
        Set<String> distinct = distinctCalls.computeIfAbsent(about, any -> new HashSet<>());
        boolean plain = call.key() instanceof String || call.key() instanceof Integer || call.key() instanceof Long;
        String state = CollectionStates.before(call);
        String variant = " " + location + state + (plain ? call.key() : text(call.key()).orElse(""));
        if (distinct.size() < MAX_CALLS && !(call.target() instanceof CharSequence)) {
            distinct.add(variant);
        }
        String field = names.find(location, call.method());
        add(about, distinct.contains(variant) ? variant : "", writes, location, () -> {
            Clause key = call.key() instanceof String string
                    ? Clause.of("(\"%s\")", Clause.subject(Excerpt.ofValue(Secrets.mask(field, string))))
                    : text(call.key()).map(text -> Clause.of("(%s)", text)).orElse(Clause.NONE);
            Clause receiver = Clause.of(state, field.isEmpty() ? call.subject() : Clause.variable(field));
            return call.readsAll() ? Clause.of("reads all of%s %s", key, receiver)
                    : Clause.of(Clause.Type.CALL, "calls %s%s on %s", call.operator(), key, receiver);
        });
    }

    /** Like {@link #access}, for a call to an atomic variable, a semaphore or a latch. Ignores other objects. */
    public void atomic(Object object, boolean writes, String location) {
        if (!ConcurrentObjects.contains(object) || valueOfAtomic(object) == null) {
            return;
        }
        String type = object.getClass().getSimpleName();
        String about = type + "#" + number(type, object);
        String field = names.find(location, object.getClass().getName());
        String withArticle = object instanceof Semaphore || object instanceof CountDownLatch ? "a %s" : "an %s";
        Clause holder = field.isEmpty() ? Clause.of(withArticle, type) : Clause.variable(field);
        Clause name = object instanceof Semaphore ? Clause.of("the permits of %s", holder) : holder;
        Object before = valueOfAtomic(object);
        Optional<String> old = text(before);
        add(about, "", writes, location, () -> {
            Object value = valueOfAtomic(object);
            // A string may be a secret, and there may be no field name to tell.
            Clause shown = value instanceof String ? Clause.of("a string")
                    : text(value).map(Clause::value).orElse(Clause.of("an object"));
            if (!writes) {
                return Clause.of("reads %s from %s", shown, name);
            }
            // A compare-and-set may have failed.
            boolean same = value == before || (old.isPresent() && old.equals(text(value)));
            return Clause.of(same ? "tries to update %s, which stays %s" : "sets %s to %s", name, shown);
        });
    }

    /** Returns the variable through which the running line calls an object, if that is certain. */
    public Optional<String> nameOf(Object receiver, String location) {
        return withSupertypes(receiver.getClass()).map(type -> names.find(location, type.getName()))
                .filter(name -> !name.isEmpty()).findFirst();
    }

    private static Stream<Class<?>> withSupertypes(Class<?> type) {
        Stream<Class<?>> direct =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type),
                direct.filter(parent -> parent != Object.class).flatMap(AccessNotes::withSupertypes));
    }

    /** Like {@link #valueOf}, for an atomic variable. */
    private static Object valueOfAtomic(Object object) {
        if (object instanceof AtomicInteger || object instanceof AtomicLong) {
            return ((Number) object).longValue();
        } else if (object instanceof Semaphore semaphore) {
            return semaphore.availablePermits();
        } else if (object instanceof CountDownLatch latch) {
            return latch.getCount();
        } else if (object instanceof AtomicReference<?> reference) {
            return Objects.requireNonNullElse(reference.get(), Void.class);
        }
        return object instanceof AtomicBoolean flag ? flag.get() : null;
    }

    /** @param variant distinguishes the accesses to one variable that get separate notes */
    private void add(String about, String variant, boolean writes, String location, Supplier<Clause> clause) {
        Note.Site site = new Note.Site(location, "");
        String id = about + variant;
        if (writes) {
            int number = writeCount++;
            // The value of a field is known only after the write.
            lastWrites.put(id, new Write(number, () -> new Note(Note.Kind.WRITE, clause.get(), about, site)));
            notes.addLazily(() -> lastWrites.get(id).number == number ? lastWrites.remove(id).note.get() : null);
        } else if (noted.add(id)) {
            notes.add(Note.Kind.READ, clause.get(), about, site);
        }
    }

    private int number(String variable, Object object) {
        List<Numbered> recent = objects.computeIfAbsent(variable, any -> new ArrayList<>());
        int index = recent.size() - 1;
        while (index >= 0 && recent.get(index).object != object) {
            index--;
        }
        Numbered numbered;
        if (index < 0) {
            numbered = new Numbered(object, objectCount);
            objectCount++;
        } else {
            numbered = recent.remove(index);
        }
        recent.add(numbered);
        if (recent.size() > MAX_OBJECTS) {
            recent.remove(0);
        }
        return numbered.number;
    }

    private Clause clause(Access access) {
        if (access instanceof Access.OfElement element) {
            return clause(element.writes(), Clause.of("element %s of an array", element.index()),
                    element.index() < 0 || element.index() >= Array.getLength(element.target())
                            ? null
                            : Array.get(element.target(), element.index()));
        }
        Access.OfField field = (Access.OfField) access;
        String name = field.name().replaceAll(".*(\\.|\\$\\$)", "");
        // Scala moves a var into such a box if a closure uses it.
        Clause variable = field.name().startsWith("scala/runtime/") ? Clause.of("a local var") : Clause.variable(name);
        Object value = valueOf(field);
        String type = value == null ? "" : value.getClass().getName();
        if (type.startsWith("scala.concurrent.impl.Promise") && value instanceof AtomicReference<?> state
                && state.get().getClass().getName().equals("scala.util.Failure")) {
            value = Clause.of("a failed future");
        } else if (field.writes() && SCALA_VALUE.matcher(type).matches()) {
            value = Clause.value(Excerpt.ofValue(
                    Secrets.mask(name, texts.apply(value))));
        }
        return clause(field.writes(), variable, value instanceof String string ? Secrets.mask(name, string) : value);
    }

    private static Clause clause(boolean writes, Clause variable, Object value) {
        return text(value).map(text -> Clause.of(writes ? "sets %s to %s" : "reads %s = %s", variable, text))
                .orElse(Clause.of(writes ? "sets %s" : "reads %s", variable));
    }

    /** Returns the value of a field, or null if it is unknown. Returns {@code Void.class} if the field holds null. */
    private static Object valueOf(Access.OfField access) {
        Class<?> type = access.target() == null || access.target() instanceof Enum ? null : access.target().getClass();
        while (type != null && !access.name().startsWith(type.getName().replace('.', '/') + ".")) {
            type = type.getSuperclass();
        }
        try {
            Field field = type == null ? null : type.getDeclaredField(access.name().replaceAll(".*\\.", ""));
            return field == null || !field.trySetAccessible()
                    ? null
                    : Objects.requireNonNullElse(field.get(access.target()), Void.class);
        } catch (ReflectiveOperationException | LinkageError unreadable) {
            return null;
        }
    }

    /** Returns the string form of a value that can be shown without running any application code. */
    private static Optional<String> text(Object value) {
        if (value instanceof String string) {
            return Optional.of('"' + Excerpt.ofValue(string) + '"');
        } else if (value instanceof Clause words) {
            return Optional.of(words.words());
        } else if (value instanceof Enum<?> constant) {
            return Optional.of(constant.name());
        } else if (value instanceof InetSocketAddress || value instanceof InetAddress) {
            return Optional.of(value.toString());
        }
        if (value == Void.class) {
            return Optional.of("null");
        }
        boolean isNumberOfJdk = value instanceof Number && value.getClass().getModule().isNamed();
        return value instanceof Boolean || isNumberOfJdk ? Optional.of(ObjectText.of(value)) : Optional.empty();
    }
}
