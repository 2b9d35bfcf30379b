package dev.heddle.harness.world.error;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A description of a {@link NoClassDefFoundError} and how to fix it. */
public final class MissingClass {
    private static final Pattern TYPED_ACTORS = Pattern.compile("(?:org\\.apache\\.)?(akka|pekko)\\.actor\\.typed\\.");

    private MissingClass() {}

    /** Returns the name of the class that is not on the classpath, or empty if another error was thrown. */
    public static Optional<String> of(Throwable thrown) {
        // If a class cannot be initialized, the message is a sentence, not a class name.
        return thrown instanceof NoClassDefFoundError && thrown.getMessage() != null
                && thrown.getMessage().indexOf(' ') < 0
                        ? Optional.of(thrown.getMessage().replace('/', '.'))
                        : Optional.empty();
    }

    /** @param needing the class or method that uses the missing class */
    public static String explain(String needing, String missing) {
        Optional<String> option = MissingOption.hintForClass(missing);
        if (option.isPresent()) {
            return needing + " needs the class " + missing + option.get();
        }
        Matcher typed = TYPED_ACTORS.matcher(missing);
        return needing + " needs the class " + missing + (typed.lookingAt()
                ? "; add " + typed.group(1) + "-actor-typed to the classpath, along with its dependencies"
                : ", which is not on the classpath; add the directory or jar that contains it");
    }
}
