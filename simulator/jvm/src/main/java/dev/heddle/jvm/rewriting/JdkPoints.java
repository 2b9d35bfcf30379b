package dev.heddle.jvm.rewriting;

import dev.heddle.harness.schedule.event.Depth;
import java.lang.StackWalker.StackFrame;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountedCompleter;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The preemption points of {@link Depth#JDK}, which are added when an execution first asks for them.
 *
 * <p>A point counts only {@linkplain #isCalledByApplication within a call from the application}. The JDK keeps its own
 * caches in the same classes, and uses them differently in a cold and in a warm JVM.
 */
public final class JdkPoints implements ClassFileTransformer, Opcodes {
    private static final String PACKAGE = "java.util.concurrent.";
    /** The classes that get preemption points, including nested classes. Locks and atomics stay indivisible. */
    private static final List<String> MARKED = List.of("ConcurrentHashMap", "ConcurrentLinkedQueue",
            "ConcurrentLinkedDeque", "ConcurrentSkipListMap", "CopyOnWriteArrayList", "ArrayBlockingQueue",
            "LinkedBlockingQueue", "LinkedBlockingDeque", "PriorityBlockingQueue", "DelayQueue", "CompletableFuture");
    /**
     * The methods that count as one operation. Other threads would spin until they finish, their steps depend on the
     * number of processors, or they hold a lock that the engine needs to inspect a pool.
     */
    private static final Set<String> ATOMIC = Set.of("initTable", "addCount", "tryPresize", "helpTransfer",
            "transfer", "treeifyBin", "putTreeVal", "removeTreeNode", "find", "tryGrow", "fullyLock", "<clinit>");
    /** The cache-free classes without untracked locks, which may lie between the application and a preemption. */
    private static final Pattern TRANSPARENT = Pattern.compile("java\\.(lang\\.(Iterable|String|StringBuilder)"
            + "|util\\.(\\w*(Map|Set|List|Queue|Deque)|\\w*Collections?|Iterator|Spliterators?|stream\\.\\w+"
            + "|concurrent\\.(Concurrent\\w+|CopyOnWrite\\w+|" + String.join("|", MARKED) + ")))(\\$.*)?");
    /** The frames of the handler and of most JDK methods, and their caller. A walker fetches frames in batches. */
    private static final int USUAL_FRAMES = 12;
    private static final StackWalker WALKER =
            StackWalker.getInstance(Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE), USUAL_FRAMES);
    private static final String BRIDGE = Forwarding.BRIDGE.replace('/', '.');

    private final Handlers handlers;
    private final List<Class<?>> types = new ArrayList<>();
    /** The volatile fields that the types declare or inherit, each as an internal class name, a dot and a name. */
    private final Set<String> volatiles = new HashSet<>();
    private volatile Throwable failure;

    JdkPoints(Handlers handlers) {
        this.handlers = handlers;
    }

    /** Adds the preemption points. Must be called outside of any simulation. */
    void install(Instrumentation jvm) {
        try {
            for (String name : MARKED) {
                Stream.of(Class.forName(PACKAGE + name).getNestMembers())
                        .filter(type -> !CountedCompleter.class.isAssignableFrom(type)).forEach(this::add);
            }
            jvm.addTransformer(this, true);
            jvm.retransformClasses(types.toArray(Class<?>[]::new));
        } catch (ClassNotFoundException | UnmodifiableClassException | LinkageError e) {
            failure = e;
        }
        if (failure != null) {
            throw JdkRewriter.cannotRewrite(PACKAGE + "*", failure);
        }
    }

    private void add(Class<?> type) {
        JdkRewriter.link(type);
        types.add(type);
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                if (Modifier.isVolatile(field.getModifiers()) && !Modifier.isStatic(field.getModifiers())) {
                    volatiles.add(Type.getInternalName(type) + "." + field.getName());
                }
            }
        }
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
        try {
            return old != null && types.contains(old) ? mark(bytes) : null;
        } catch (RuntimeException | Error e) {
            // The JVM would ignore the exception.
            failure = e;
            return null;
        }
    }

    /** Returns the instrumented class, or null if another copy of Heddle in this JVM has already instrumented it. */
    private byte[] mark(byte[] bytes) {
        ClassNode type = Code.read(bytes, 0);
        String point = callOf(Handlers.Fixed.SYNCHRONIZE_INSIDE).name;
        String lock = callOf(Handlers.Fixed.ENTER_MONITOR).name;
        for (MethodNode method : type.methods) {
            if (method.name.equals("<init>") || ATOMIC.contains(method.name)) {
                continue;
            }
            String location = Depth.JDK.location(type.name.substring(PACKAGE.length()) + "." + method.name);
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                String callee = instruction instanceof MethodInsnNode call ? call.name : "";
                SyncOperation operation = callee.equals(lock) ? SyncOperation.LOCK : operation(instruction);
                if (callee.equals(point)) {
                    return null;
                } else if (operation != null) {
                    method.instructions.insertBefore(
                            instruction, operation.report(method, location, callOf(Handlers.Fixed.SYNCHRONIZE_INSIDE)));
                }
            }
        }
        return Code.write(type, bytes);
    }

    private MethodInsnNode callOf(Handlers.Fixed handler) {
        return Forwarding.callThroughBridge(handlers.get(handler));
    }

    private SyncOperation operation(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call
                && (SyncOperation.isOrderedAccess(call) || call.name.startsWith("lock")
                        || ATOMIC.contains(call.name))) {
            return SyncOperation.of(call, call.owner);
        }
        return instruction instanceof FieldInsnNode field && volatiles.contains(field.owner + "." + field.name)
                ? SyncOperation.of(field, field.owner)
                : null;
    }

    /**
     * Returns true if the current preemption point is in a JDK method called by the application. Must be called outside
     * of the simulation.
     */
    public static boolean isCalledByApplication() {
        return WALKER.walk(frames -> isCalledByApplication(frames.iterator()));
    }

    private static boolean isCalledByApplication(Iterator<StackFrame> frames) {
        List<StackFrame> between = new ArrayList<>();
        boolean inHandler = true;
        while (frames.hasNext()) {
            StackFrame frame = frames.next();
            String name = frame.getClassName();
            if (inHandler) {
                inHandler = !name.equals(BRIDGE);
            } else if (name.startsWith("java.")) {
                between.add(frame);
            } else {
                RewriterOwner owner = RewriterOwner.of(frame.getDeclaringClass().getClassLoader());
                return owner != null && owner.scope(name) == Scope.APPLICATION && areTransparent(between);
            }
        }
        return false;
    }

    private static boolean areTransparent(List<StackFrame> frames) {
        for (StackFrame frame : frames) {
            if (!TRANSPARENT.matcher(frame.getClassName()).matches() || ATOMIC.contains(frame.getMethodName())) {
                return false;
            }
        }
        return true;
    }
}
