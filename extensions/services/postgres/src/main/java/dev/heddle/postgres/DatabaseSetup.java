package dev.heddle.postgres;

import dev.heddle.harness.support.file.InputText;
import dev.heddle.harness.support.file.InputTextException;
import dev.heddle.jvm.thread.Unsimulated;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The initial state of a server.
 *
 * @param scripts the scripts that {@code psql} runs in the new database, in this order
 * @param settings {@code postgresql.conf} entries; those that {@linkplain #isFixed are fixed} are ignored
 */
public record DatabaseSetup(String database, Credentials owner, List<String> scripts, Map<String, String> settings) {
    private static final int MAX_SCRIPT_MEBIBYTES = 256;

    /**
     * A superuser's credentials.
     *
     * @param user empty to accept any name as a superuser
     * @param password empty to skip password checks
     */
    public record Credentials(String user, String password) {
        public Credentials {
            Objects.requireNonNull(user, "user");
            Objects.requireNonNull(password, "password");
        }
    }

    /** Returns an empty database that accepts any user. */
    public static DatabaseSetup of(String database) {
        return new DatabaseSetup(database, new Credentials("", ""), List.of(), Map.of());
    }

    /** Returns true if Heddle has to control a setting. */
    public static boolean isFixed(String setting) {
        return Postmaster.FIXED.containsKey(setting.toLowerCase(Locale.ROOT));
    }

    /**
     * Returns the text of a resource, or else of a real file.
     *
     * @throws IllegalArgumentException if neither exists, or if it is not text
     */
    public static String readScript(String name, ClassLoader loader) {
        return Unsimulated.call(() -> {
            try (InputStream resource = loader.getResourceAsStream(name.replaceFirst("^(classpath:)?/?", ""))) {
                return resource != null
                        ? InputText.read(resource, name, MAX_SCRIPT_MEBIBYTES)
                        : InputText.read(Path.of(name), MAX_SCRIPT_MEBIBYTES);
            } catch (InputTextException e) {
                throw new IllegalArgumentException(e.getMessage(), e);
            } catch (IOException e) {
                throw new IllegalArgumentException("cannot read the SQL script '" + name + "'; specify a classpath"
                        + " resource, or a file relative to the working directory", e);
            }
        });
    }

    public DatabaseSetup withOwner(Credentials other) {
        return new DatabaseSetup(database, other, scripts, settings);
    }

    public DatabaseSetup withScript(String text) {
        return new DatabaseSetup(database, owner, Stream.concat(scripts.stream(), Stream.of(text)).toList(), settings);
    }

    public DatabaseSetup withSetting(String name, String value) {
        Map<String, String> all = new TreeMap<>(settings);
        all.put(name.toLowerCase(Locale.ROOT), Objects.requireNonNull(value, name));
        return new DatabaseSetup(database, owner, scripts, all);
    }
}
