package dev.heddle.extensions.init;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.requests.ModuleFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Values for a service's environment variables. The real environment is never read, as it may hold secrets. */
final class VariableGuesses {
    /** A key that is long enough for HS512, even if the service decodes it as Base64. */
    static final String SECRET = "OnlyForSimulation0" + "1234567890".repeat(7);

    private static final String DATABASE = "(^|_)(DB|DATABASE|POSTGRES|PG|JDBC).*";
    private static final Pattern HOST = Pattern.compile("(HOST|HOSTNAME|INTERFACE|_IP)$");
    private static final Pattern CREDENTIAL = Pattern.compile("PASS|PWD|SECRET|TOKEN|KEY|CREDENTIAL|AUTH|JWT|SALT");
    /** Matches the values that are copied: a number or a word, a list of addresses, or a PostgreSQL URL. */
    private static final Pattern HARMLESS =
            Pattern.compile("[\\w.-]{1,20}|([\\w.-]+:\\d+,?)+|(\\w+:)?postgres(ql)?://.*");
    private static final Pattern SECRET_MANIFEST = Pattern.compile("kind:\\s*Secret");
    /** The variables that a service rarely runs without. The first pattern that occurs in a name applies. */
    private static final List<Map.Entry<String, String>> ESSENTIAL = List.of(
            Map.entry(DATABASE + "UR[LI]", "jdbc:postgresql://localhost:5432/app"),
            Map.entry("BOOTSTRAP_?SERVER|BROKERS|KAFKA.*(BOOTSTRAP|SERVER|URL)", "localhost:9092"),
            Map.entry(DATABASE + "PORT", "5432"), Map.entry("KAFKA.*PORT", "9092"),
            Map.entry("^((HTTP|APP|SERVER)_)?PORT$", "8080"),
            Map.entry("(^(HTTP_|APP_|SERVER_|KAFKA_)?|" + DATABASE + ")HOST$", "localhost"),
            Map.entry(DATABASE + "DRIVER", "org.postgresql.Driver"),
            Map.entry(DATABASE + "(USER|PASS|NAME|DB$|DATABASE$)", "app"), Map.entry("SECRET", SECRET));
    private static final List<Map.Entry<String, String>> BY_TYPE = List.of(
            Map.entry("_PORT$", "8080"), Map.entry("(NR|COUNT|SIZE|THREADS|CONNECTIONS)$", "3"),
            Map.entry("(TIMEOUT|INTERVAL|DELAY|TTL)$", "10s"), Map.entry("ENABLED?$", "false"));

    /** The text of the YAML files, such as Compose files and Kubernetes manifests, and of sample environment files. */
    private final StringBuilder deployments = new StringBuilder();

    VariableGuesses(ModuleFiles files) throws IOException {
        for (ModuleFiles part : List.of(files, files.ofWholeProject())) {
            for (Path file : part.named(".*\\.ya?ml|\\.env\\.(example|sample|template)")) {
                Stream.of(files.read(file).split("(?m)^---")).filter(SECRET_MANIFEST.asPredicate().negate())
                        .forEach(document -> deployments.append(document).append('\n'));
            }
        }
    }

    static boolean isEssential(String name) {
        return first(ESSENTIAL, name).isPresent();
    }

    /** Returns the value with which the project deploys the service, or else one that fits the name. */
    String valueOf(String name) {
        if (HOST.matcher(name).find()) {
            // A deployment's host names belong to single nodes.
            return "localhost";
        }
        return deployed(name).or(() -> first(ESSENTIAL, name)).or(() -> first(BY_TYPE, name))
                .orElse(name.toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    /** Finds {@code NAME=VALUE}, {@code NAME: VALUE} or Kubernetes' two lines, without placeholders and secrets. */
    private Optional<String> deployed(String name) {
        if (CREDENTIAL.matcher(name).find()) {
            return Optional.empty();
        }
        return Pattern.compile("(?m)^[\\h\"'-]*(?:name: |export )?" + Pattern.quote(name)
                + "(?:=|:\\h+|\\s+value:\\h+)[\"']?([^\\s\"'$<{]+)[\"']?\\h*(?:#.*)?$")
                .matcher(deployments).results().map(found -> found.group(1)).filter(HARMLESS.asMatchPredicate())
                .filter(value -> !Secrets.isSecret(name, value))
                .map(Secrets::mask).findFirst();
    }

    private static Optional<String> first(List<Map.Entry<String, String>> guesses, String name) {
        return guesses.stream().filter(guess -> Pattern.compile(guess.getKey()).matcher(name).find())
                .map(Map.Entry::getValue).findFirst();
    }
}
