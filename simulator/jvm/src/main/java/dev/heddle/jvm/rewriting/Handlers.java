package dev.heddle.jvm.rewriting;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Type;

/** The methods that rewritten code calls. */
public final class Handlers {
    /** The field access flags. */
    public static final int WRITES = 1;
    public static final int VOLATILE = 2;
    /** The placeholder method name used when a collection is passed to a call that reads it. */
    public static final String READS_ALL = "";
    /** The pseudo-field that represents an object's intrinsic lock and wait set. */
    public static final String MONITOR = "monitor";
    private static final String[] READING_PREFIXES = ("get is has contains peek size length first last element index "
            + "to forEach iterator stream keySet keys values entrySet intValue longValue available remaining")
            .split(" ");

    /** The handlers that have no {@link Intercept} annotation, and are found by name. */
    enum Fixed {
        IS_SIMULATED("isSimulated"),
        ENTER_MONITOR("enterMonitor"),
        ENTER_STREAM("enterStream"),
        LOCK_OF("lockOf"),
        HASHED_FOR("hashedFor"),
        HAS_WORK_QUEUE("hasWorkQueue"),
        ENUM_CONSTANT("enumConstant"),
        NAME_CONSTANT("nameConstant"),
        STATIC_CELL("staticCell"),
        CONSTANT_CELL("constantCell"),
        INTERFACE_CELL("interfaceCell"),
        LINK_FIELD("linkField"),
        USE_STATICS("useStatics"),
        BEGIN_INITIALIZER("beginInitializer"),
        END_INITIALIZER("endInitializer"),
        FAIL_INITIALIZER("failInitializer"),
        CAUGHT("caught"),
        REQUIRE_ALIVE("requireAlive"),
        HANDLED("handled"),
        REPEAT("repeat"),
        ENTER_LAMBDA("enterLambda"),
        POLL("poll"),
        PASS("pass"),
        ENTER_LOOP("enterLoop"),
        ITERATE("iterate"),
        CHANGE("change"),
        ATTEMPTED("attempted"),
        INDIRECT_CALL("indirectCall"),
        RECOVER("recover"),
        TICK("tick"),
        OPERATION("operation"),
        ACCESS("access"),
        ELEMENT("element"),
        ELEMENT_IN_LOOP("elementInLoop"),
        SYNCHRONIZE("synchronize"),
        SYNCHRONIZE_INSIDE("synchronizeInside"),
        USE_IN_LIBRARY("useInLibrary"),
        POLL_MOCK("pollMock"),
        CALL_MOCK("callMock"),
        USE("use"),
        NOTE_CALL("noteCall"),
        CREATED("created"),
        IS_DEBUG_ENABLED("isDebugEnabled"),
        IS_LEVEL_ENABLED("isLevelEnabled"),
        LOG("log"),
        USE_FIELD("useField"),
        CREATE_EXCEPTION("createException");

        private final String method;

        Fixed(String method) {
            this.method = method;
        }
    }

    private final Map<Fixed, Method> fixed = new EnumMap<>(Fixed.class);
    private final List<Interception> all = new ArrayList<>();
    private final Map<String, List<Interception>> byName = new HashMap<>();
    private final Set<String> declaringClasses = new HashSet<>();

    /**
     * @param instructions the classes that declare the methods of {@link Fixed}
     * @param intercepting the classes whose methods have {@link Intercept} annotations
     */
    public Handlers(List<Class<?>> instructions, List<Class<?>> intercepting) {
        for (Fixed one : Fixed.values()) {
            fixed.put(one, Interception.method(instructions, one.method));
        }
        for (Class<?> type : intercepting) {
            all.addAll(Interception.declaredBy(type, fixed.get(Fixed.IS_SIMULATED)));
        }
        all.sort(Comparator.comparingInt(one -> -one.handler().getParameterCount()));
        for (Interception one : all) {
            byName.putIfAbsent(one.name(), new ArrayList<>());
            byName.get(one.name()).add(one);
        }
        methods().forEach(method -> declaringClasses.add(Type.getInternalName(method.getDeclaringClass())));
    }

    /** Returns true if a method with this name leaves a thread-safe object unchanged. */
    public static boolean onlyReads(String method) {
        for (String prefix : READING_PREFIXES) {
            if (method.startsWith(prefix)) {
                return !method.startsWith("getAnd") && !method.endsWith("Reset") && !method.endsWith("Update");
            }
        }
        return method.equals(READS_ALL);
    }

    Method get(Fixed one) {
        return fixed.get(one);
    }

    List<Interception> all() {
        return all;
    }

    /** Returns true if the class with this internal name declares handlers. */
    boolean areDeclaredBy(String name) {
        return declaringClasses.contains(name);
    }

    /** Returns every method that rewritten code may call. */
    Set<Method> methods() {
        Set<Method> methods = new HashSet<>(fixed.values());
        for (Interception interception : all) {
            methods.add(interception.handler());
            if (interception.guard() != null) {
                methods.add(interception.guard());
            }
        }
        return methods;
    }

    /** Returns the handler that replaces the application's calls to a JDK method, or null. */
    public Method insteadOf(Method member) {
        return handler(Interception.Kind.CALL, member);
    }

    /** Returns the handler that precedes the application's calls to a JDK method, or null. */
    public Method before(Method member) {
        return handler(Interception.Kind.BEFORE_CALL, member);
    }

    private Method handler(Interception.Kind kind, Method member) {
        for (Interception one : named(member.getName())) {
            if (one.kind() == kind && one.callers() != Intercept.Callers.JDK
                    && one.owner().equals(Type.getInternalName(member.getDeclaringClass()))
                    && one.accepts(Code.values(
                            one.owner(), Type.getMethodDescriptor(member), Code.isStatic(member.getModifiers())))) {
                return one.handler();
            }
        }
        return null;
    }

    /** Returns the interceptions of members with this name. */
    List<Interception> named(String name) {
        return byName.getOrDefault(name, List.of());
    }
}
