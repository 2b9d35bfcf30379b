package dev.heddle.system.container;

import dev.heddle.jvm.process.SimulatedJvm;
import java.lang.reflect.Constructor;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The images for which Heddle has a server. Each server is in an optional module, so its class is referenced only by
 * name.
 */
enum KnownImage {
    POSTGRES("postgres|postgis/postgis|pgvector/pgvector|ankane/pgvector|timescale/timescaledb",
            "dev.heddle.postgres.PostgresImage"),
    KAFKA("apache/kafka|apache/kafka-native|confluentinc/cp-kafka", "dev.heddle.api.kafka.KafkaImage");

    private final String repositories;
    private final String className;

    KnownImage(String repositories, String className) {
        this.repositories = repositories;
        this.className = className;
    }

    /** Returns the server for an image, or reports the image as unsupported. */
    static KnownImage of(ImageName image) {
        return Stream.of(values())
                .filter(known -> image.isFrom(known.repositories) || image.substituteFor().matches(known.repositories))
                .findFirst().orElseThrow(() -> DockerPresence.refusalOfImage(
                        image.startAction() + ", which Heddle cannot simulate",
                        "only PostgreSQL and Kafka run without Docker; if the image is one of them, declare that with"
                                + " asCompatibleSubstituteFor; see docs/reference/testcontainers.md"));
    }

    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the implementation, or empty if its module is missing. */
    Optional<ContainerImage> load(SimulatedJvm jvm) {
        try {
            Constructor<?> constructor = jvm.loader().loadClass(className).getDeclaredConstructor();
            constructor.setAccessible(true);
            return Optional.of((ContainerImage) constructor.newInstance());
        } catch (ClassNotFoundException missing) {
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    String howToAdd() {
        return "add the test dependency dev.heddle:heddle-" + id() + ", or add its jar to the classpath";
    }
}
