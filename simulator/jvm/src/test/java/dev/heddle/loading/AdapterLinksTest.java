package dev.heddle.loading;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

class AdapterLinksTest {
    private static final String BASE = Type.getInternalName(LibraryBase.class);
    private static final String CREATOR = Type.getInternalName(LibraryCreator.class);

    interface LibraryCreator {
        Object create();
    }

    abstract static class LibraryBase {
        static int count;

        void inherited() {}
    }

    static class LibraryActor extends LibraryBase {}

    static class AdapterRoot {
        Object start() {
            return new AdapterPart();
        }
    }

    static class AdapterPart extends LibraryBase {
        LibraryCreator use(LibraryActor actor) {
            actor.inherited();
            return () -> count;
        }
    }

    /** Checks the adapter against a library in which one class is changed, or is missing if the change is null. */
    private static List<String> missing(String changed, Consumer<ClassNode> change) {
        AdapterLinks links = new AdapterLinks(name -> {
            byte[] bytes = Resources.bytes(AdapterLinksTest.class.getClassLoader(), name + ".class");
            return name.equals(changed) ? changed(bytes, change) : bytes;
        }, name -> name.contains("$Adapter"), name -> name.contains("$Library"));
        return links.missingFrom(List.of(Type.getInternalName(AdapterRoot.class))).stream()
                .map(link -> link.replace(AdapterLinksTest.class.getName() + "$", "")).toList();
    }

    private static byte[] changed(byte[] bytes, Consumer<ClassNode> change) {
        if (change == null) {
            return null;
        }
        ClassNode type = new ClassNode();
        new ClassReader(bytes).accept(type, 0);
        change.accept(type);
        ClassWriter writer = new ClassWriter(0);
        type.accept(writer);
        return writer.toByteArray();
    }

    @Test
    void anUnchangedLibraryLacksNothing() {
        assertEquals(List.of(), missing(BASE, type -> {}));
    }

    @Test
    void findsARemovedClass() {
        assertEquals(List.of("LibraryCreator"), missing(CREATOR, null));
    }

    @Test
    void findsARemovedMethodOfASuperclass() {
        assertEquals(List.of("LibraryActor.inherited"),
                missing(BASE, type -> type.methods.removeIf(method -> method.name.equals("inherited"))));
    }

    @Test
    void findsARemovedFieldThatTheAdapterInherits() {
        assertEquals(List.of("AdapterPart.count"), missing(BASE, type -> type.fields.clear()));
    }

    @Test
    void findsANewAbstractMethod() {
        assertEquals(List.of("an implementation of LibraryBase.stop"), missing(BASE,
                type -> type.methods.add(new MethodNode(Opcodes.ACC_ABSTRACT, "stop", "()V", null, null))));
    }
}
