package dev.heddle.system.process;

import dev.heddle.harness.support.text.Excerpt;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The report that Spring Boot logs if it knows why a start has failed. It is much clearer than the exception. */
final class SpringFailureReport {
    private static final String BANNER = "APPLICATION FAILED TO START";
    private static final int MAX_CHARACTERS = 500;

    private SpringFailureReport() {}

    /** Returns the description from the last report in an application's output, without a final period. */
    static Optional<String> descriptionIn(List<String> lines) {
        int banner = lines.lastIndexOf(BANNER);
        if (banner < 0) {
            return Optional.empty();
        }
        String description = lines.stream().skip(banner).dropWhile(line -> !line.equals("Description:")).skip(1)
                .takeWhile(line -> !line.equals("Action:")).collect(Collectors.joining(" "));
        if (description.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Excerpt.of(description.replaceFirst("\\.$", ""), MAX_CHARACTERS));
    }
}
