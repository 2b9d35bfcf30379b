package dev.heddle.system.container;

import java.util.Optional;

/**
 * The name of a Docker image.
 *
 * @param repository the name without its tag, such as {@code apache/kafka}
 * @param substituteFor the repository that the image is declared to be compatible with, or else the image's own
 *     repository
 * @param embeddedServer the name of the embedded server that the image replaces, or empty for a real container
 */
public record ImageName(String repository, String tag, String substituteFor, Optional<String> embeddedServer) {
    public ImageName(String repository, String tag, String substituteFor) {
        this(repository, tag, substituteFor, Optional.empty());
    }

    /** Returns the image that replaces a server which a library would start without Docker. */
    public static ImageName ofEmbedded(String repository, String server) {
        return new ImageName(repository, "latest", repository, Optional.of(server));
    }

    /** Returns the name to show in messages. */
    String description() {
        return embeddedServer.orElse("the image " + this);
    }

    /** Returns the application's action, for a message that reports it as unsupported. */
    String startAction() {
        return "started " + embeddedServer.orElse("a container from the image " + this);
    }

    /** Returns true if the repository matches a pattern, ignoring any registry prefix. */
    public boolean isFrom(String pattern) {
        return repository.matches("(.*/)?(" + pattern + ")");
    }

    @Override
    public String toString() {
        return repository + ":" + tag;
    }
}
