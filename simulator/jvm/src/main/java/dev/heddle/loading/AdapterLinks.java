package dev.heddle.loading;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A check for the classes, methods and fields that Heddle's adapter uses and that a version of the actor library lacks.
 * The JVM links lazily, so it would report each of them only when a search gets there.
 */
final class AdapterLinks {
    private final Function<String, byte[]> classFiles;
    private final Predicate<String> isAdapter;
    private final Predicate<String> isRequired;
    private final Map<String, Optional<ClassNode>> classes = new HashMap<>();
    private final SortedSet<String> missing = new TreeSet<>();

    /**
     * All class names are internal names.
     *
     * @param classFiles returns the bytes of a class, with the members that the weaver adds, or null
     * @param isAdapter accepts the classes whose references are checked
     * @param isRequired accepts the library's classes, except those of modules that the application does not use
     */
    AdapterLinks(Function<String, byte[]> classFiles, Predicate<String> isAdapter, Predicate<String> isRequired) {
        this.classFiles = classFiles;
        this.isAdapter = isAdapter;
        this.isRequired = isRequired;
    }

    /** Checks some classes of the adapter, and all that they refer to. Returns what is missing, sorted by name. */
    List<String> missingFrom(List<String> roots) {
        Set<String> seen = new HashSet<>(roots);
        Deque<String> unchecked = new ArrayDeque<>(roots);
        while (!unchecked.isEmpty()) {
            ClassNode type = find(unchecked.remove()).orElseThrow();
            for (String used : classesUsedBy(type)) {
                if (isAdapter.test(used) && find(used).isPresent() && seen.add(used)) {
                    unchecked.add(used);
                } else if (isRequired.test(used) && find(used).isEmpty()) {
                    missing.add(dotted(used));
                }
            }
            type.methods.forEach(method -> method.instructions.forEach(this::checkInstruction));
            checkAbstractMethods(type);
        }
        return List.copyOf(missing);
    }

    private static Set<String> classesUsedBy(ClassNode type) {
        Set<String> used = new TreeSet<>();
        type.accept(new ClassRemapper(new ClassNode(), new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String name) {
                used.add(name);
                return name;
            }
        }));
        return used;
    }

    private void checkInstruction(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            checkMember(call.owner, call.name, call.desc);
        } else if (instruction instanceof FieldInsnNode access) {
            checkMember(access.owner, access.name, access.desc);
        } else if (instruction instanceof InvokeDynamicInsnNode site) {
            Stream.of(site.bsmArgs).filter(Handle.class::isInstance).map(Handle.class::cast)
                    .forEach(target -> checkMember(target.getOwner(), target.getName(), target.getDesc()));
        }
    }

    private void checkMember(String owner, String name, String descriptor) {
        // A class of the adapter may inherit the member from the library.
        boolean isChecked = isRequired.test(owner) || (isAdapter.test(owner) && hasAllSupertypes(owner));
        if (!isChecked || find(owner).isEmpty()) {
            return;
        }
        // A constructor is not inherited.
        Stream<ClassNode> candidates = name.equals("<init>") ? find(owner).stream() : hierarchy(owner).stream();
        if (candidates.noneMatch(type -> declares(type, name, descriptor))) {
            missing.add(dotted(owner) + "." + name);
        }
    }

    private boolean hasAllSupertypes(String name) {
        return hierarchy(name).stream().flatMap(AdapterLinks::supertypes).allMatch(parent -> find(parent).isPresent());
    }

    private static Stream<String> supertypes(ClassNode type) {
        return Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream());
    }

    private static boolean declares(ClassNode type, String name, String descriptor) {
        return type.methods.stream().anyMatch(method -> method.name.equals(name) && method.desc.equals(descriptor))
                || type.fields.stream().anyMatch(field -> field.name.equals(name) && field.desc.equals(descriptor));
    }

    /** Checks that a class of the adapter implements all that its supertypes in the library require. */
    private void checkAbstractMethods(ClassNode type) {
        if ((type.access & Opcodes.ACC_ABSTRACT) != 0) {
            return;
        }
        List<ClassNode> hierarchy = hierarchy(type.name);
        Set<String> implemented = new HashSet<>();
        hierarchy.forEach(one -> one.methods.stream().filter(method -> !isAbstract(method))
                .forEach(method -> implemented.add(method.name + method.desc)));
        for (ClassNode supertype : hierarchy) {
            for (MethodNode method : supertype.methods) {
                if (isRequired.test(supertype.name) && !implemented.contains(method.name + method.desc)) {
                    missing.add("an implementation of " + dotted(supertype.name) + "." + method.name);
                }
            }
        }
    }

    private static boolean isAbstract(MethodNode method) {
        return (method.access & Opcodes.ACC_ABSTRACT) != 0;
    }

    /** Returns a class and those of its supertypes that exist. */
    private List<ClassNode> hierarchy(String name) {
        List<ClassNode> types = new ArrayList<>();
        find(name).ifPresent(type -> {
            types.add(type);
            supertypes(type).forEach(parent -> types.addAll(hierarchy(parent)));
        });
        return types;
    }

    private Optional<ClassNode> find(String name) {
        return classes.computeIfAbsent(name, any -> Optional.ofNullable(classFiles.apply(name)).map(bytes -> {
            ClassNode type = new ClassNode();
            new ClassReader(bytes).accept(type, isAdapter.test(name) ? 0 : ClassReader.SKIP_CODE);
            return type;
        }));
    }

    private static String dotted(String name) {
        return name.replace('/', '.');
    }
}
