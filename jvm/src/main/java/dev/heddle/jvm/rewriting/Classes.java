package dev.heddle.jvm.rewriting;

import dev.heddle.harness.library.SpecialCase;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;

/** The classes that rewritten code refers to. They are read, but not loaded. Thread-safe. */
public final class Classes {
    private final Function<String, byte[]> bytes;
    private final Function<String, Scope> scopes;
    private final Map<String, Optional<ClassNode>> outlines = new ConcurrentHashMap<>();

    /**
     * @param bytes returns the original bytes of a class by its name with slashes, or null
     * @param scopes returns the scope of a class by its name with slashes
     */
    public Classes(Function<String, byte[]> bytes, Function<String, Scope> scopes) {
        this.bytes = bytes;
        this.scopes = scopes;
    }

    Scope scope(String name) {
        return scopes.apply(name);
    }

    /** Returns a class without its code, or null if it is missing. */
    ClassNode outline(String name) {
        Optional<ClassNode> known = outlines.get(name);
        if (known == null) {
            byte[] read = bytes.apply(name);
            known = read == null
                    ? Optional.empty()
                    : Optional.of(Code.read(read, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG));
            outlines.put(name, known);
        }
        return known.orElse(null);
    }

    /** Returns true if a class is the ancestor or one of its subclasses. */
    boolean inherits(String name, String ancestor) {
        if (name.equals(ancestor) || ancestor.equals("java/lang/Object")) {
            return true;
        }
        ClassNode type = name.startsWith("[") ? null : outline(name);
        return type != null && type.superName != null && inherits(type.superName, ancestor);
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
        String name = instruction.owner;
        while (name != null
                && (scope(name).compareTo(Scope.LIBRARY) >= 0 || SpecialCase.STATICS_OF_EACH_PROCESS.appliesTo(name))) {
            ClassNode type = outline(name);
            if (type == null) {
                return null;
            }
            for (FieldNode field : type.fields) {
                if (field.name.equals(instruction.name)) {
                    return new Declared(type, field);
                }
            }
            name = type.superName;
        }
        return null;
    }
}
