package dev.heddle.loading;

/**
 * The purpose of a classpath.
 *
 * @param scenario the loader of the scenario if this is the classpath of one of its programs; otherwise null
 * @param mainClass the name of the program's main class, or null
 * @param server true if none of the classes belongs to the application
 */
record Purpose(ClassLoader scenario, String mainClass, boolean server) {
    /** The classpath that holds the scenario or the tests. */
    static final Purpose SCENARIO = new Purpose(null, null, false);
}
