package dev.heddle.jvm.rewriting;

import dev.heddle.harness.support.library.SpecialCase;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The transformation that marks the calls to loggers. They are recognized by their names, which SLF4J, Log4j, the JDK,
 * Akka and the facades of most libraries have in common.
 */
final class LogPoints implements Opcodes {
    /** The number of values that the handler takes: the logger, and its first arguments. */
    private static final int VALUES = 7;

    private static final Pattern LOGGER = Pattern.compile(".*(Log|Logger|LoggingAdapter|log4j/Category)");
    private static final Pattern LOGS =
            Pattern.compile("(?i)(log)?(debug|fine|config|info|warn|warning|error|severe|fatal)[fv]?");
    private static final Pattern ASKS_FOR_LEVEL = Pattern.compile("isLoggable|isEnabled");
    private static final Pattern TAKES_LEVEL = Pattern.compile("\\(L[\\w/$]+Level;.*");

    private final Handlers handlers;

    LogPoints(Handlers handlers) {
        this.handlers = handlers;
    }

    /** Marks a method's calls, unless its class is itself a logger, which only passes on what it has been told. */
    void mark(ClassNode type, MethodNode method) {
        int line = 0;
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof LineNumberNode number) {
                line = number.line;
            } else if (instruction instanceof MethodInsnNode call && callsLogger(call) && !isLogger(type)) {
                mark(method, call, Code.locationOf(type, method, line));
            }
        }
    }

    private static boolean callsLogger(MethodInsnNode call) {
        boolean mayBeLogger = call.owner.contains("Log") || call.owner.endsWith("Category");
        return mayBeLogger && Code.isVirtual(call) && LOGGER.matcher(call.owner).matches();
    }

    private static boolean isLogger(ClassNode type) {
        return SpecialCase.LOGGER.appliesTo(type.name)
                || Stream.concat(Stream.of(type.name, type.superName), type.interfaces.stream())
                        .anyMatch(name -> LOGGER.matcher(name).matches() && logsItself(type));
    }

    /** Tells a logger from a class with a similar name, such as the log of a Raft. */
    private static boolean logsItself(ClassNode type) {
        return type.methods.stream().anyMatch(method -> LOGS.matcher(method.name).matches());
    }

    private void mark(MethodNode method, MethodInsnNode call, String location) {
        List<Type> values = Code.values(call.owner, call.desc, false);
        boolean takesLevel = TAKES_LEVEL.matcher(call.desc).matches();
        if (call.name.equals("isDebugEnabled") && call.desc.endsWith(")Z")) {
            method.instructions.insert(call, call(Handlers.Fixed.IS_DEBUG_ENABLED));
        } else if (takesLevel && values.size() == 2 && call.desc.endsWith(")Z")
                && ASKS_FOR_LEVEL.matcher(call.name).matches()) {
            method.instructions.insertBefore(call, new InsnNode(DUP_X1));
            method.instructions.insert(call, call(Handlers.Fixed.IS_LEVEL_ENABLED));
        } else if (LOGS.matcher(call.name).matches() || (takesLevel && call.name.equals("log"))) {
            boolean takesOnlyObjects = values.stream().allMatch(value -> value.getSort() >= Type.ARRAY);
            if (takesOnlyObjects && values.size() > 1 && call.desc.endsWith(")V")) {
                method.instructions.insertBefore(call, report(method, values, call.name, location));
            }
        }
    }

    private InsnList report(MethodNode method, List<Type> values, String name, String location) {
        int copies = Math.min(VALUES, values.size());
        InsnList code = new InsnList();
        for (int missing = copies; missing < VALUES; missing++) {
            code.add(new InsnNode(ACONST_NULL));
        }
        code.add(Code.of(new LdcInsnNode(name), new LdcInsnNode(location), call(Handlers.Fixed.LOG)));
        return Code.withCopies(method, values, copies, code);
    }

    private MethodInsnNode call(Handlers.Fixed handler) {
        return Code.call(handlers.get(handler));
    }
}
