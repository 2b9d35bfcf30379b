package dev.heddle.jvm.race;

import dev.heddle.jvm.rewriting.Memory;
import java.lang.ref.WeakReference;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Java and Scala library objects that are not thread-safe, and where they were created. */
public final class UnsafeObjects {

    private static final Pattern CONTAINER = Pattern.compile("java\\.lang\\.StringBuilder|java\\.util\\.(ArrayList"
            + "|LinkedList|ArrayDeque|PriorityQueue|(Linked|Identity|Weak)?HashMap|TreeMap|EnumMap|RegularEnumSet)"
            + "|scala\\.collection\\.mutable\\.(ArrayBuffer|ListBuffer|ArrayDeque|Queue|Stack|PriorityQueue"
            + "|StringBuilder|(Hash|LinkedHash|Tree)(Map|Set)|AnyRefMap|ListMap)");
    private static final Pattern WITH_WORKING_STATE = Pattern.compile("java\\.(text\\.(SimpleDate|Decimal)Format"
            + "|util\\.(BitSet|GregorianCalendar|regex\\.Matcher)|security\\.MessageDigest\\$Delegate.*)");
    /** The classes that delegate to another object, and the fields that hold that object. */
    private static final Pattern VIEW = Pattern.compile("java\\.util\\.((Linked)?HashSet|TreeSet"
            + "|Collections\\$(Unmodifiable.*|Synchronized.*|SetFromMap))|(" + CONTAINER.pattern()
            + ")\\$(?!.*Entry$).+"
            + "|scala\\.collection\\.mutable\\.(ArrayBufferView|CheckedIndexedSeqView\\$CheckedIterator)");
    private static final Pattern BACKING = Pattern.compile("this\\$0|\\$outer|map|m|c|i|root|underlying|(.*\\$)?self");
    /** The sentinel values in {@link #offsets} for classes that are not views. */
    private static final long UNSAFE_ITSELF = -1;
    private static final long OTHER = -2;
    /** The number of oldest and of newest objects that are remembered for each allocation site. */
    private static final int KEPT = 64;

    /**
     * The offset of each view's backing field. The keys are class names, because the first use of a class's
     * identity hash may change an execution.
     */
    private final Map<String, Long> offsets = new HashMap<>();
    private final Map<String, List<WeakReference<Object>>> created = new HashMap<>();
    private final Function<Supplier<Long>, Long> outside;

    /** @param outside runs code outside of the simulation */
    public UnsafeObjects(Function<Supplier<Long>, Long> outside) {
        this.outside = outside;
    }

    /** Returns the non-thread-safe object that holds a receiver's contents, or null if there is none. */
    public Object behind(Object receiver) {
        if (receiver == null) {
            return null;
        }
        Long offset = offsets.get(receiver.getClass().getName());
        if (offset == null) {
            offset = outside.apply(() -> offsetOfBacking(receiver.getClass()));
            offsets.put(receiver.getClass().getName(), offset);
        }
        if (offset == UNSAFE_ITSELF) {
            return receiver;
        }
        if (offset == OTHER) {
            return null;
        }
        return behind(Memory.UNSAFE.getReference(receiver, offset));
    }

    /** Returns the lock that a synchronized wrapper takes for an access, or null. It takes none for iterating. */
    public Object lockOf(Access access) {
        if (!(access instanceof Access.OfCall call) || call.method().matches("iterator|listIterator|\\w*[sS]tream")) {
            return null;
        }
        for (Object view = call.receiver(); view != call.target() && behind(view) == call.target();
                view = Memory.UNSAFE.getReference(view, offsets.get(view.getClass().getName()))) {
            for (Class<?> type = view.getClass(); type != null; type = type.getSuperclass()) {
                if (type.getName().matches("java\\.util\\.Collections\\$Synchronized(Collection|Map)")) {
                    return Memory.UNSAFE.getReference(view, Memory.offset(type, "mutex"));
                }
            }
        }
        return null;
    }

    private static long offsetOfBacking(Class<?> type) {
        String name = libraryClass(type).getName();
        if (CONTAINER.matcher(name).matches() || WITH_WORKING_STATE.matcher(name).matches()) {
            return UNSAFE_ITSELF;
        } else if (!VIEW.matcher(type.getName()).matches()) {
            return OTHER;
        }
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                .filter(field -> BACKING.matcher(field.getName()).matches() && !field.getType().isPrimitive()
                        && !Modifier.isStatic(field.getModifiers()))
                .map(field -> Memory.offset(field.getDeclaringClass(), field.getName())).findFirst().orElse(OTHER);
    }

    /** Returns the class if it is part of Java or Scala itself, or else its nearest such superclass. */
    static Class<?> libraryClass(Class<?> type) {
        return type.getName().matches("(java|scala)\\..*") ? type : libraryClass(type.getSuperclass());
    }

    /** Returns true for an object that keeps working state in its fields, such as a format. */
    static boolean hasWorkingState(Object target) {
        return WITH_WORKING_STATE.matcher(libraryClass(target.getClass()).getName()).matches();
    }

    /** Records the source location at which an object was created. Must be called outside of the simulation. */
    public void created(Object object, String location) {
        List<WeakReference<Object>> objects = created.computeIfAbsent(location, any -> new ArrayList<>());
        if (objects.size() == 3 * KEPT) {
            objects.subList(KEPT, 2 * KEPT).clear();
        }
        objects.add(new WeakReference<>(object));
    }

    /** Returns the source location at which the target of an access was created. */
    public Optional<String> origin(Object target) {
        if (target == null) {
            return Optional.empty();
        }
        return created.keySet().stream().sorted().filter(location -> wasCreatedAt(location, target)).findFirst();
    }

    private boolean wasCreatedAt(String location, Object target) {
        return created.get(location).stream().anyMatch(reference -> reference.refersTo(target));
    }

    public void forgetOrigins() {
        created.clear();
    }
}
