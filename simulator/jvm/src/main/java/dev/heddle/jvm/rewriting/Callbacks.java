package dev.heddle.jvm.rewriting;

import dev.heddle.harness.support.library.SpecialCase;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** A finder for application methods that return their results to a library, such as a cache loader. */
final class Callbacks implements Opcodes {

    private Callbacks() {}

    /**
     * Returns the lambdas and referenced methods that a class passes directly to a library. If the class extends or
     * implements a library type, also returns its methods that share a name with an abstract method of that type.
     */
    static Set<MethodNode> of(ClassNode type, Classes classes) {
        Set<String> names = Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream())
                .filter(parent -> isLibrary(parent, classes)).map(classes::outline).filter(Objects::nonNull)
                .flatMap(parent -> parent.methods.stream()).filter(method -> (method.access & ACC_ABSTRACT) != 0)
                .map(method -> method.name).collect(Collectors.toCollection(HashSet::new));
        for (MethodNode method : type.methods) {
            for (AbstractInsnNode instruction : method.instructions) {
                if (instruction instanceof InvokeDynamicInsnNode site && site.bsmArgs.length > 1
                        && site.bsmArgs[1] instanceof Handle target && target.getOwner().equals(type.name)
                        && goesToLibrary(site, classes)) {
                    names.add(target.getName());
                }
            }
        }
        return type.methods.stream().filter(method -> names.contains(method.name) && (method.access & ACC_BRIDGE) == 0)
                .collect(Collectors.toSet());
    }

    /** Returns true if the first call after a lambda is created is a library call. */
    private static boolean goesToLibrary(InvokeDynamicInsnNode site, Classes classes) {
        AbstractInsnNode next = site;
        while (next != null && !(next instanceof MethodInsnNode)) {
            next = next.getNext();
        }
        return next instanceof MethodInsnNode call && isLibrary(call.owner, classes);
    }

    private static boolean isLibrary(String name, Classes classes) {
        return !name.startsWith("[") && classes.scope(name) == Scope.LIBRARY
                && !SpecialCase.INFRASTRUCTURE.appliesTo(name.replace('/', '.'));
    }
}
