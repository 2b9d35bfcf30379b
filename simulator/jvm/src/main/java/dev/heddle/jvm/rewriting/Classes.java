package dev.heddle.jvm.rewriting;

import dev.heddle.harness.support.library.SpecialCase;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** The classes that rewritten code refers to. They are read, but not loaded. Thread-safe. */
public final class Classes {
    private final Function<String, byte[]> bytes;
    private final Function<String, Scope> scopes;
    private final Map<String, Optional<ClassNode>> outlines;
    private final Consumer<String> lookups;

    /**
     * @param bytes returns the original bytes of a class by internal name, or null
     * @param scopes returns the scope of a class by internal name
     */
    public Classes(Function<String, byte[]> bytes, Function<String, Scope> scopes) {
        this(bytes, scopes, new ConcurrentHashMap<>(), name -> {});
    }

    private Classes(
            Function<String, byte[]> bytes, Function<String, Scope> scopes, Map<String, Optional<ClassNode>> outlines,
            Consumer<String> lookups) {
        this.bytes = bytes;
        this.scopes = scopes;
        this.outlines = outlines;
        this.lookups = lookups;
    }

    /** Returns a view that reports each class that is looked up, even if it was read before or is missing. */
    public Classes reportingTo(Consumer<String> lookups) {
        return new Classes(bytes, scopes, outlines, lookups);
    }

    /** Returns these classes plus one that is not on any classpath. */
    Classes with(String name, byte[] added, Scope scope) {
        return new Classes(other -> other.equals(name) ? added : bytes.apply(other),
                other -> other.equals(name) ? scope : scopes.apply(other));
    }

    /** Adds a class, or replaces the class with this name. */
    void add(String name, byte[] added) {
        outlines.put(name, Optional.of(outline(added)));
    }

    Scope scope(String name) {
        lookups.accept(name);
        return scopes.apply(name);
    }

    /** Returns a class, or null if it is missing. Only enums and synthetic classes include their code. */
    ClassNode outline(String name) {
        lookups.accept(name);
        Optional<ClassNode> known = outlines.get(name);
        if (known == null) {
            byte[] read = bytes.apply(name);
            known = Optional.ofNullable(read).map(Classes::outline);
            outlines.put(name, known);
        }
        return known.orElse(null);
    }

    private static ClassNode outline(byte[] bytes) {
        ClassNode type = Code.read(bytes, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        boolean needsCode = (type.access & (Opcodes.ACC_ENUM | Opcodes.ACC_SYNTHETIC)) != 0;
        return needsCode ? Code.read(bytes, ClassReader.SKIP_FRAMES | ClassReader.SKIP_DEBUG) : type;
    }

    /** Returns true if a class is the ancestor or one of its subclasses. */
    boolean inherits(String name, String ancestor) {
        if (name.equals(ancestor) || ancestor.equals("java/lang/Object")) {
            return true;
        }
        ClassNode type = name.startsWith("[") ? null : outline(name);
        return type != null && type.superName != null && inherits(type.superName, ancestor);
    }

    /** Returns the class that declares a called method, or the first superclass that belongs to a runtime. */
    String provider(MethodInsnNode call) {
        String name = call.owner;
        while (!call.itf && !name.startsWith("[") && scope(name).compareTo(Scope.LIBRARY) >= 0) {
            ClassNode type = outline(name);
            if (type == null || type.superName == null || type.methods.stream()
                    .anyMatch(method -> method.name.equals(call.name) && method.desc.equals(call.desc))) {
                break;
            }
            name = type.superName;
        }
        return name;
    }

    /** A field with the class that declares it. */
    record Declared(ClassNode type, FieldNode field) {
        boolean is(int modifier) {
            return (field.access & modifier) != 0;
        }
    }

    /**
     * Returns the field that an instruction refers to, or null if its class is missing or has {@link Scope}
     * {@code JDK}, {@code RUNTIME} or {@code FRAMEWORK}. {@link SpecialCase#STATICS_OF_EACH_PROCESS} count
     * as libraries.
     */
    Declared field(FieldInsnNode instruction) {
        return field(instruction.owner, instruction);
    }

    private Declared field(String owner, FieldInsnNode instruction) {
        boolean known = owner != null
                && (scope(owner).compareTo(Scope.LIBRARY) >= 0 || SpecialCase.STATICS_OF_EACH_PROCESS.appliesTo(owner));
        ClassNode type = known ? outline(owner) : null;
        if (type == null) {
            return null;
        }
        for (FieldNode field : type.fields) {
            if (field.name.equals(instruction.name) && field.desc.equals(instruction.desc)) {
                return new Declared(type, field);
            }
        }
        // The fields of interfaces are static and final, so no other instruction can name one.
        if (instruction.getOpcode() == Opcodes.GETSTATIC) {
            for (String name : type.interfaces) {
                Declared inherited = field(name, instruction);
                if (inherited != null) {
                    return inherited;
                }
            }
        }
        return field(type.superName, instruction);
    }

    /** Returns true for a volatile field of the application or a library, and for a volatile Scala variable. */
    boolean isVolatile(FieldInsnNode access) {
        Declared field = field(access);
        return field != null ? field.is(Opcodes.ACC_VOLATILE) : access.owner.startsWith("scala/runtime/Volatile");
    }
}
