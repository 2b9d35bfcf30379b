package dev.heddle.harness.support.library;

/** The packages that belong to libraries or Heddle. All other classes belong to the application. */
public final class ApplicationCode {

    private ApplicationCode() {}

    /** Returns true if the fully qualified name belongs to an application class. */
    public static boolean contains(String className) {
        return !isLibrary(className) && !SpecialCase.SHARED_BY_HEDDLE.appliesTo(className)
                && !SpecialCase.LINKED_BY_HEDDLE.appliesTo(className);
    }

    /** Returns the name of a class without its package and its outer classes. */
    public static String simpleName(String className) {
        return className.substring(Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1);
    }

    /** Returns true for a class from the JDK, Scala or the actor library. */
    public static boolean isLibrary(String className) {
        return SpecialCase.NOT_APPLICATION.appliesTo(className);
    }
}
