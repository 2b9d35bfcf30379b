package dev.heddle.loading;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The table of classes that may contain a join point. All others skip the weaver, which is slow.
 *
 * <p>A class is woven because of its own name, an ancestor, or a constant that names a method or its owner. Weaving
 * too many classes costs time; weaving too few loses advice. {@code WovenClassesTest} weaves all of Akka and fails if
 * an aspect advises a class that this table leaves out. The names of Akka's classes stand for those of Pekko too.
 */
final class JoinPoints {

    /**
     * Classes in which some advice must apply; otherwise the aspects do not fit this version of Akka. Classes to which
     * an aspect adds a field are left out, because they always change.
     */
    static final Set<String> REQUIRED = Set.of(
            "akka/actor/ActorCell", "akka/actor/ActorSystemImpl", "akka/dispatch/Dispatcher",
            "akka/pattern/PromiseActorRef");

    /** More classes with methods or fields that the aspects advise. */
    private static final Set<String> NAMED = Set.of(
            "akka/dispatch/MessageDispatcher",
            "akka/actor/ActorCell$",
            "akka/actor/LocalActorRefProvider",
            "akka/actor/SupervisorStrategy",
            "akka/actor/dungeon/Children",
            "akka/actor/dungeon/FaultHandling",
            "akka/actor/typed/internal/AbstractSupervisor",
            "akka/actor/typed/internal/ExtensionsImpl",
            "akka/actor/typed/internal/TimerSchedulerImpl",
            "akka/event/Logging$StdOutLogger",
            "akka/cluster/JoinConfigCompatChecker$",
            "akka/cluster/sbr/SplitBrainResolverBase",
            "akka/coordination/lease/scaladsl/LeaseProvider",
            "akka/dispatch/Mailbox",
            "akka/http/scaladsl/HttpExt",
            "akka/persistence/Persistence",
            "akka/persistence/PersistencePlugin",
            "akka/persistence/typed/internal/BehaviorSetup",
            "akka/persistence/typed/internal/Running$HandlingCommands",
            "akka/persistence/typed/state/internal/BehaviorSetup",
            "akka/persistence/typed/state/internal/Running$HandlingCommands",
            "akka/remote/RemoteActorRefProvider",
            "akka/remote/RemoteWatcher",
            "akka/remote/RemoteActorRefProvider$Internals",
            "akka/util/ManifestInfo",
            "org/slf4j/LoggerFactory",
            "scala/compat/Platform$",
            "scala/concurrent/ExecutionContext$",
            "scala/concurrent/ExecutionContext$Implicits$",
            "scala/concurrent/duration/Deadline",
            "scala/concurrent/duration/Deadline$",
            "scala/math/package$",
            "scala/util/Random");

    /** Classes whose subclasses, including the user's, override advised methods. */
    private static final Set<String> ANCESTORS = Set.of("akka/dispatch/MessageDispatcher");

    /** Methods whose calls are advised everywhere: clocks, generators and failures of a journal. */
    private static final Set<String> METHODS = Set.of(
            "addShutdownHook", "commonPool", "currentTimeMillis", "nanoTime", "onPersistFailure",
            "onPersistRejected", "onRecoveryFailure",
            "random", "randomUUID", "shuffle");

    /** Classes and packages (with a slash at the end) whose members' calls are advised everywhere. */
    private static final List<String> OWNERS = List.of(
            "java/lang/ProcessHandle",
            "java/security/SecureRandom",
            "java/time/",
            "java/util/Calendar",
            "java/util/Date",
            "java/util/GregorianCalendar",
            "java/util/Random",
            "java/util/SplittableRandom",
            "java/util/random/",
            "java/util/concurrent/CompletableFuture",
            "java/util/concurrent/CompletionStage",
            "java/util/concurrent/ThreadLocalRandom",
            "scala/concurrent/Await",
            "scala/concurrent/Await$");

    /**
     * Methods whose calls are advised only in the target: threads and blocking calls. The names {@code get}, {@code
     * put}, {@code offer} and {@code poll} are too common to be listed; the packages below cover them, except for the
     * user's own queue and future classes.
     */
    private static final Set<String> METHODS_IN_TARGET = Set.of(
            "acquire", "await", "exit", "halt", "join", "lock", "lockInterruptibly", "onSpinWait", "parallel",
            "parallelStream", "park", "parkNanos", "parkUntil", "setPolicy", "setSecurityManager", "sleep", "start",
            "systemActorOf", "take", "tryLock", "wait", "yield");

    /** Classes and packages whose members' calls are advised only in the target. */
    private static final List<String> OWNERS_IN_TARGET = List.of(
            "java/lang/Thread",
            "java/util/Timer",
            "java/util/concurrent/");

    /** Classes in the packages listed above that need no advice: they do not involve threads, clocks or waiting. */
    private static final Set<String> HARMLESS = Set.of(
            "java/time/Duration",
            "java/util/concurrent/Callable",
            "java/util/concurrent/CancellationException",
            "java/util/concurrent/ConcurrentHashMap",
            "java/util/concurrent/ConcurrentLinkedDeque",
            "java/util/concurrent/ConcurrentLinkedQueue",
            "java/util/concurrent/ConcurrentMap",
            "java/util/concurrent/ConcurrentSkipListMap",
            "java/util/concurrent/ConcurrentSkipListSet",
            "java/util/concurrent/CopyOnWriteArrayList",
            "java/util/concurrent/ExecutionException",
            "java/util/concurrent/Executor",
            "java/util/concurrent/RejectedExecutionException",
            "java/util/concurrent/TimeUnit",
            "java/util/concurrent/TimeoutException");

    private static final String ATOMICS = "java/util/concurrent/atomic/";

    private final Function<String, byte[]> classBytes;
    private final Map<String, Boolean> descendants = new ConcurrentHashMap<>();

    /**
     * @param classBytes returns the bytes of a class by its name with slashes, or null; used to find superclasses
     */
    JoinPoints(Function<String, byte[]> classBytes) {
        this.classBytes = classBytes;
    }

    static ClassFile read(String name, byte[] bytes) {
        boolean library = Library.nameInAkka(name).startsWith("akka/");
        return ClassFile.read(bytes, library ? JoinPoints::isMarker : JoinPoints::isMarkerInTarget);
    }

    private static boolean isMarker(String constant) {
        return METHODS.contains(constant) || isOwned(constant, OWNERS);
    }

    private static boolean isMarkerInTarget(String constant) {
        return isMarker(constant) || METHODS_IN_TARGET.contains(constant) || isOwned(constant, OWNERS_IN_TARGET);
    }

    private static boolean isOwned(String constant, List<String> owners) {
        if (!constant.startsWith("java/") && !constant.startsWith("scala/")) {
            return false;
        }
        for (String owner : owners) {
            boolean matches = owner.endsWith("/") ? constant.startsWith(owner) : constant.equals(owner);
            if (matches) {
                return !HARMLESS.contains(constant) && !constant.startsWith(ATOMICS);
            }
        }
        return false;
    }

    /**
     * Returns true if the class may contain a join point.
     *
     * @param name the name with slashes
     */
    boolean mayOccurIn(String name, ClassFile file) {
        String known = Library.nameInAkka(name);
        if (REQUIRED.contains(known) || NAMED.contains(known)) {
            return true;
        }
        return !isLibrary(name) && (file.mentionsMarker() || isDescendant(file.superclass()));
    }

    /** Returns true for libraries whose call sites are not advised. Scala's future converters are advised. */
    private static boolean isLibrary(String name) {
        boolean bridge = name.startsWith("scala/compat/java8/") || name.startsWith("scala/concurrent/java8/")
                || name.startsWith("scala/concurrent/impl/FutureConvertersImpl");
        return !bridge && (name.startsWith("scala/") || name.startsWith("com/typesafe/config/"));
    }

    private boolean isDescendant(String superclass) {
        if (superclass == null || superclass.startsWith("java/") || superclass.startsWith("scala/")) {
            return false;
        }
        if (ANCESTORS.contains(Library.nameInAkka(superclass))) {
            return true;
        }
        Boolean known = descendants.get(superclass);
        if (known == null) {
            byte[] bytes = classBytes.apply(superclass);
            known = bytes != null && isDescendant(read(superclass, bytes).superclass());
            descendants.put(superclass, known);
        }
        return known;
    }
}
