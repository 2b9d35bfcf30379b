package dev.heddle.loading;

import java.util.List;
import java.util.function.Function;
import org.aspectj.weaver.tools.GeneratedClassHandler;

/**
 * Prepares classes for the class path under test: weaves those that may contain a join point, and leaves the others
 * unchanged.
 */
final class ClassWeaver {

    private final List<String> aspects;
    private final Function<String, byte[]> classBytes;
    private final GeneratedClassHandler generated;
    private final JoinPoints joinPoints;
    private LoadTimeWeaver weaver;

    /**
     * @param aspects the aspects' class names
     * @param classBytes returns the unwoven bytes of a class by its name with slashes, or null
     * @param generated receives the classes that weaving adds, by name with dots
     */
    ClassWeaver(List<String> aspects, Function<String, byte[]> classBytes, GeneratedClassHandler generated) {
        this.aspects = aspects;
        this.classBytes = classBytes;
        this.generated = generated;
        this.joinPoints = new JoinPoints(classBytes);
    }

    /** Returns AspectJ's weaver. It is slow to start, so it is created for the first class that needs it. */
    private synchronized LoadTimeWeaver weaver() {
        if (weaver == null) {
            weaver = new LoadTimeWeaver(aspects, classBytes, generated);
        }
        return weaver;
    }

    /**
     * Returns the bytes to define a class with.
     *
     * @param name the name with dots
     * @param entry the entry of the class path that holds the class, for messages
     */
    byte[] prepare(String name, ClassPathEntry entry, byte[] bytes) {
        ClassFile file = readClass(name, entry, bytes);
        String internalName = name.replace('.', '/');
        if (Origin.isHeddle(name) || !joinPoints.mayOccurIn(internalName, file)) {
            return bytes;
        }
        byte[] redirected = file.mentionsMarker() ? MethodReferences.replacedIn(bytes) : bytes;
        byte[] woven = weave(name, redirected);
        if (JoinPoints.REQUIRED.contains(Library.nameInAkka(internalName)) && !weaver().isAdvised(woven)) {
            throw new LoadingException("Heddle's aspects do not fit " + entry.path() + ": they advise no method of "
                    + name + "; use Akka " + Library.AKKA.supported + " or Pekko "
                    + Library.PEKKO.supported);
        }
        return woven;
    }

    /** Returns a class with the aspects' advice, or the unchanged bytes if none applies. */
    byte[] weave(String name, byte[] bytes) {
        byte[] woven = weaver().weave(name, bytes);
        return woven == null ? bytes : woven;
    }

    private static ClassFile readClass(String name, ClassPathEntry entry, byte[] bytes) {
        int needed = ClassFile.javaVersion(bytes);
        if (needed > Runtime.version().feature()) {
            throw new LoadingException(name + " in " + entry.path() + " was compiled for Java " + needed
                    + ", but this is Java "
                    + Runtime.version().feature() + "; run Heddle with JAVA_HOME set to a JDK " + needed
                    + " or newer, or compile with --release " + Runtime.version().feature());
        }
        try {
            return JoinPoints.read(name.replace('.', '/'), bytes);
        } catch (IllegalArgumentException e) {
            throw new LoadingException(name + " in " + entry.path() + " is not a valid class file (" + e.getMessage()
                    + "); build it again", e);
        }
    }
}
