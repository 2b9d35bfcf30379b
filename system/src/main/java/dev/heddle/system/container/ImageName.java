package dev.heddle.system.container;

/**
 * The name of a Docker image.
 *
 * @param repository the name without its tag, such as {@code apache/kafka}
 * @param substituteFor the repository that the image is declared to be compatible with, or else the image's own
 *     repository
 */
public record ImageName(String repository, String tag, String substituteFor) {
    /** Returns true if the repository matches a pattern, ignoring any registry prefix. */
    public boolean isFrom(String pattern) {
        return repository.matches("(.*/)?(" + pattern + ")");
    }

    @Override
    public String toString() {
        return repository + ":" + tag;
    }
}
