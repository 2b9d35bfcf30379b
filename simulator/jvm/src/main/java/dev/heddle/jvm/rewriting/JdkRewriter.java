package dev.heddle.jvm.rewriting;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.reflect.Method;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/** The rewriter for JDK classes in the running JVM. Threads outside of a simulation notice no difference. */
public final class JdkRewriter implements ClassFileTransformer, Opcodes {
    /** The packages in which calls and locks are intercepted. */
    private static final Set<String> INTERCEPTED_PACKAGES = Set.of("java/util/concurrent", "java/util/concurrent/locks",
            "com/sun/jmx/remote/internal", "com/sun/jndi/ldap", "com/sun/jndi/ldap/pool", "javax/management/monitor",
            "jdk/internal/net/http", "jdk/internal/net/http/common", "jdk/nio/zipfs", "sun/net/httpserver");
    /** The package of the classes that run tasks. */
    private static final String CONCURRENT_PACKAGE = "java/util/concurrent/";
    /**
     * Additional classes in which calls and locks are intercepted, including their nested classes. They read clocks,
     * hash objects or wait.
     */
    private static final Set<String> INTERCEPTED_CLASSES = Set.of(
            "java/io/PipedInputStream", "java/io/PipedOutputStream", "java/io/PipedReader", "java/io/PipedWriter",
            "java/lang/Enum", "java/lang/Object", "java/lang/Thread", "java/time/Clock", "java/util/AbstractList",
            "java/util/AbstractMap", "java/util/AbstractSet", "java/util/ArrayList", "java/util/Arrays",
            "java/util/Calendar", "java/util/Collections", "java/util/Date", "java/util/GregorianCalendar",
            "java/util/HashMap", "java/util/Hashtable", "java/util/IdentityHashMap", "java/util/ImmutableCollections",
            "java/util/KeyValueHolder", "java/util/LinkedHashMap", "java/util/Objects", "java/util/Random",
            "java/util/Timer",
            "java/util/TimerTask", "java/util/TimerThread", "java/util/TreeMap", "java/util/WeakHashMap",
            "java/net/HttpCookie", "java/text/SimpleDateFormat", "java/util/zip/ZipOutputStream",
            "sun/security/ssl/PreSharedKeyExtension", "sun/security/ssl/SSLSessionContextImpl",
            "sun/security/ssl/SSLSessionImpl", "sun/security/ssl/SessionTicketExtension",
            "sun/util/locale/provider/CalendarProviderImpl", "java/lang/Process", "java/net/SocksSocketImpl",
            "java/util/JapaneseImperialCalendar", "javax/management/remote/JMXConnectionNotification",
            "com/sun/jmx/interceptor/DefaultMBeanServerInterceptor", "com/sun/security/sasl/CramMD5Server",
            "java/lang/ThreadLocal", "jdk/internal/misc/ThreadFlock", "sun/security/provider/certpath/OCSPResponse");
    /** The streams that hold a lock while they call another stream, which may wait, and the callers of such streams. */
    private static final Set<String> STREAMS = Set.of(
            "java/io/BufferedInputStream", "java/io/BufferedOutputStream", "java/io/BufferedReader",
            "java/io/BufferedWriter", "java/io/DataInputStream", "java/io/DataOutputStream",
            "java/io/FilterInputStream", "java/io/FilterOutputStream", "java/io/InputStream",
            "java/io/LineNumberReader", "java/io/PrintStream", "java/io/PrintWriter", "java/io/PushbackReader",
            "java/io/Reader", "java/io/Writer", "sun/nio/cs/StreamDecoder", "sun/nio/cs/StreamEncoder");

    /**
     * The classes that call an {@linkplain Intercept.Native intercepted native method} of another class, including
     * their nested classes.
     */
    private static final Set<String> CALLERS_OF_OTHER_NATIVES = Set.of(
            "java/io/File", "sun/nio/fs/UnixDirectoryStream", "sun/nio/fs/UnixException",
            "sun/nio/fs/UnixFileAttributeViews", "sun/nio/fs/UnixFileAttributes", "sun/nio/fs/UnixFileSystem",
            "sun/nio/fs/UnixFileSystemProvider", "sun/nio/fs/UnixSecureDirectoryStream",
            "sun/nio/fs/UnixUserDefinedFileAttributeView", "sun/nio/fs/UnixUserPrincipals");

    private static final int NO_READER_FLAGS = 0;

    private static volatile JdkRewriter installed;
    /** The instrumentation, which is kept to add the JDK's preemption points when they are first needed. */
    private static Instrumentation instrumentation;
    private static boolean hasPreemptionPoints;
    private static FieldPoints fieldPoints;

    private final Handlers handlers;
    private final CallSites callSites;
    /** The classes that declare an intercepted method or field. */
    private final Set<String> owners = new HashSet<>();
    /** The outermost classes of the intercepted fields. Their nested classes can access these fields too. */
    private final Set<String> ownersOfFields = new HashSet<>();
    private final Set<String> callersOfNatives = new HashSet<>(CALLERS_OF_OTHER_NATIVES);
    final NativeCalls nativeCalls;
    final PartialClass.Rewriting interceptions = this::intercept;
    private volatile IllegalStateException failure;

    JdkRewriter(Handlers handlers) {
        this.handlers = handlers;
        callSites = new CallSites(handlers, null, Forwarding::callThroughBridge);
        nativeCalls = new NativeCalls(callSites);
        for (Interception interception : handlers.all()) {
            if (interception.kind() == Interception.Kind.NATIVE) {
                callersOfNatives.add(interception.owner());
            }
            if (interception.callers() == Intercept.Callers.JDK && interception.kind() != Interception.Kind.CALL) {
                owners.add(interception.owner());
                // A class may keep a static field in a nested class, which it initializes on first use.
                owners.add(outermost(interception.owner()));
                if (interception.kind() == Interception.Kind.FIELD || interception.kind() == Interception.Kind.READ) {
                    ownersOfFields.add(outermost(interception.owner()));
                }
            }
        }
    }

    /**
     * Rewrites both already loaded classes and those loaded later.
     *
     * @throws IllegalStateException if an intercepted member does not exist in this JDK
     */
    public static void install(Instrumentation jvm, Handlers handlers) {
        try {
            JdkRewriter rewriter = new JdkRewriter(handlers);
            // An older bridge means that another copy of Heddle has rewritten the JDK already.
            boolean isNewBridge = Forwarding.connectBridge(handlers.methods());
            if (isNewBridge) {
                rewriter.rewriteLoadedClasses(jvm);
            }
            instrumentation = jvm;
            installed = rewriter;
        } catch (ReflectiveOperationException | UnmodifiableClassException e) {
            throw new IllegalStateException("cannot rewrite the classes of this JDK: " + e, e);
        }
    }

    /** Adds the {@link JdkPoints}, unless they exist. Must be called outside of any simulation. */
    public static synchronized void addPreemptionPoints() {
        assert isInstalled() : "the agent is not installed";
        if (!hasPreemptionPoints) {
            new JdkPoints(installed.handlers).install(instrumentation);
            hasPreemptionPoints = true;
        }
    }

    /** Adds {@link FieldPoints} for the given fields. Must be called outside of any simulation. */
    public static synchronized void markFields(Collection<String> fields) {
        assert isInstalled() : "the agent is not installed";
        if (fieldPoints == null) {
            fieldPoints = new FieldPoints(installed.handlers);
            instrumentation.addTransformer(fieldPoints, true);
        }
        fieldPoints.add(fields, instrumentation);
    }

    public static boolean isInstalled() {
        return installed != null;
    }

    /** Throws an {@link IllegalStateException} unless all loaded JDK classes have been rewritten. */
    public static void requireInstalled() {
        if (installed == null) {
            throw new IllegalStateException("Heddle's agent is not installed");
        }
        installed.requireAllRewritten();
    }

    void rewriteLoadedClasses(Instrumentation jvm) throws UnmodifiableClassException {
        for (String owner : owners) {
            load(owner);
        }
        jvm.addTransformer(this, true);
        // The transformer misses classes that another thread is loading now, and those that it loads itself.
        Set<Class<?>> done = new HashSet<>();
        Class<?>[] pending = classesToRewrite(jvm, done);
        while (pending.length > 0) {
            for (Class<?> type : pending) {
                link(type);
            }
            retransform(jvm, pending);
            done.addAll(List.of(pending));
            pending = classesToRewrite(jvm, done);
        }
        requireAllRewritten();
        for (Interception interception : handlers.all()) {
            if (interception.required() != null && !callSites.matched().contains(interception.declaration())) {
                throw lacks(interception.required().replace("|", " or "));
            }
        }
    }

    /**
     * Links a class without initializing it. If another thread links a class while it is retransformed, the JVM passes
     * on invalid bytecode and may abort (JDK-8277444).
     */
    @SuppressWarnings("ReturnValueIgnored")
    static void link(Class<?> type) {
        type.getConstructors();
    }

    /**
     * Rewrites loaded classes. If the JVM rejects them, retries them one by one, because its error does not name the
     * class.
     */
    private void retransform(Instrumentation jvm, Class<?>... types) throws UnmodifiableClassException {
        try {
            jvm.retransformClasses(types);
        } catch (LinkageError | UnsupportedOperationException | InternalError refused) {
            if (types.length == 1) {
                throw cannotRewrite(types[0].getName(), refused);
            }
            for (Class<?> type : types) {
                retransform(jvm, type);
            }
        }
    }

    /**
     * Checks that every class loaded so far was rewritten. A missed class would run uncontrolled.
     *
     * @throws IllegalStateException with the name of a class that was missed
     */
    void requireAllRewritten() {
        if (failure != null) {
            throw failure;
        }
    }

    static IllegalStateException cannotRewrite(String className, Throwable cause) {
        return new IllegalStateException("cannot rewrite the class " + className + " of Java " + Runtime.version()
                + ": " + cause + "; use another JDK, and please report this", cause);
    }

    /** Returns the loaded classes that have to be rewritten, except the given ones. */
    private Class<?>[] classesToRewrite(Instrumentation jvm, Set<Class<?>> except) {
        List<Class<?>> loaded = new ArrayList<>();
        for (Class<?> type : jvm.getAllLoadedClasses()) {
            if (isRewritten(type.getClassLoader(), Type.getInternalName(type)) && jvm.isModifiableClass(type)
                    && !except.contains(type)) {
                loaded.add(type);
            }
        }
        return loaded.toArray(new Class<?>[0]);
    }

    /** Returns the exception for a member that Heddle needs and this JDK does not have. */
    public static IllegalStateException lacks(String member) {
        return new IllegalStateException("Heddle does not support Java " + Runtime.version() + ", which has no "
                + member + "; use JDK 25");
    }

    /** Loads a JDK class, if this platform has it, so that a missing member is noticed immediately. */
    private static void load(String name) {
        try {
            Class.forName(name.replace('/', '.'), false, ClassLoader.getPlatformClassLoader());
        } catch (ClassNotFoundException absent) {
            // Any required member of this class is reported as missing later.
        }
    }

    boolean isRewritten(ClassLoader loader, String name) {
        boolean isOfJdk = loader == null || loader == ClassLoader.getPlatformClassLoader();
        if (!isOfJdk) {
            return false;
        }
        boolean hasInterceptedMember = owners.contains(name) || ownersOfFields.contains(outermost(name));
        return hasInterceptedMember || isCaller(name) || callsNatives(name);
    }

    boolean callsNatives(String name) {
        return callersOfNatives.contains(outermost(name));
    }

    static boolean isCaller(String name) {
        return INTERCEPTED_CLASSES.contains(outermost(name)) || INTERCEPTED_PACKAGES.contains(packageOf(name))
                || isStream(name);
    }

    static boolean isStream(String name) {
        return STREAMS.contains(name);
    }

    private static String packageOf(String name) {
        int slash = name.lastIndexOf('/');
        return slash < 0 ? "" : name.substring(0, slash);
    }

    private static String outermost(String name) {
        int nested = name.indexOf('$');
        return nested < 0 ? name : name.substring(0, nested);
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
        try {
            return name != null && isRewritten(loader, name) ? rewrite(name, bytes) : null;
        } catch (RuntimeException | Error e) {
            // The JVM would ignore a transformer's exception and define the class unchanged.
            failure = cannotRewrite(name.replace('/', '.'), e);
            return null;
        }
    }

    private byte[] rewrite(String name, byte[] original) {
        byte[] bytes = original;
        if (callsNatives(name)) {
            boolean selectsCatching = false;
            bytes = new PartialClass(bytes, handlers, selectsCatching).rewrite(ClassReader.EXPAND_FRAMES, nativeCalls);
        }
        boolean passesOnCrashes = name.startsWith(CONCURRENT_PACKAGE);
        return new PartialClass(bytes, handlers, passesOnCrashes).rewrite(NO_READER_FLAGS, interceptions);
    }

    /** Rewrites a method. {@link PartialClass} must select every method that this changes. */
    private void intercept(ClassNode type, MethodNode method) {
        // Initializers are not rewritten: they run once, so they must not keep a process-specific value.
        if (method.instructions.size() > 0 && !method.name.equals("<clinit>")) {
            if (isCaller(type.name)) {
                callSites.rewrite(type, method);
            }
            if (type.name.startsWith(CONCURRENT_PACKAGE)) {
                passOnCrashes(method);
            }
            replaceAccesses(method);
            interceptBody(type, method);
        } else if ((method.access & ACC_NATIVE) != 0) {
            interceptBody(type, method);
        }
    }

    /**
     * Keeps a pool from treating a node crash as a task failure, after which it would run callbacks and
     * further tasks. The JDK's {@code finally} blocks still run, because they release locks that nodes share.
     */
    private void passOnCrashes(MethodNode method) {
        Set<LabelNode> done = new HashSet<>();
        for (TryCatchBlockNode block : method.tryCatchBlocks) {
            if (!"java/lang/Throwable".equals(block.type)) {
                continue;
            }
            // Several blocks can share a handler.
            if (done.add(block.handler)) {
                method.instructions.insertBefore(Code.instructionAt(block.handler),
                        Code.of(new InsnNode(DUP), Forwarding.callThroughBridge(handlers.get(Handlers.Fixed.CAUGHT))));
            }
        }
    }

    private void replaceAccesses(MethodNode method) {
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction.getOpcode() == GETSTATIC) {
                callSites.replaceRead(method, (FieldInsnNode) instruction);
            }
            if (instruction.getOpcode() == GETSTATIC || instruction.getOpcode() == PUTSTATIC) {
                callSites.divertField(method, (FieldInsnNode) instruction);
            }
        }
    }

    private void interceptBody(ClassNode type, MethodNode method) {
        for (Interception interception : handlers.named(method.name)) {
            List<Type> values = Code.values(type.name, method.desc, Code.isStatic(method.access));
            if (appliesToBody(interception, type, values)) {
                insertInterception(interception, method, values);
                callSites.recordMatch(interception);
                return;
            }
        }
    }

    private static boolean appliesToBody(Interception interception, ClassNode type, List<Type> values) {
        boolean isOfBody =
                interception.kind() == Interception.Kind.BODY || interception.kind() == Interception.Kind.BEFORE_BODY;
        return isOfBody && interception.owner().equals(type.name) && interception.accepts(values);
    }

    private static void insertInterception(Interception interception, MethodNode method, List<Type> values) {
        Type result = Type.getReturnType(method.desc);
        InsnList code = new InsnList();
        if ((method.access & ACC_NATIVE) != 0) {
            // Emits: return handler(values);
            method.access &= ~ACC_NATIVE;
            code.add(call(interception.handler(), values));
            code.add(new InsnNode(result.getOpcode(IRETURN)));
        } else if (interception.kind() == Interception.Kind.BODY) {
            // Emits: if (guard(values)) return handler(values);
            LabelNode original = new LabelNode();
            code.add(call(interception.guard(), values));
            code.add(new JumpInsnNode(IFEQ, original));
            code.add(call(interception.handler(), values));
            code.add(Code.cast(interception.handler(), result));
            // The original body may begin with its own frame. The NOP keeps the two frames apart.
            code.add(Code.of(new InsnNode(result.getOpcode(IRETURN)), original,
                    new FrameNode(F_SAME, 0, null, 0, null), new InsnNode(NOP)));
        } else {
            code.add(call(interception.handler(), values));
        }
        method.instructions.insert(code);
    }

    private static InsnList call(Method handler, List<Type> values) {
        InsnList code = Code.load(values.subList(0, handler.getParameterCount()), 0);
        code.add(Forwarding.callThroughBridge(handler));
        return code;
    }
}
