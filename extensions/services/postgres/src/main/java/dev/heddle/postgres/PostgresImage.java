package dev.heddle.postgres;

import dev.heddle.harness.support.file.InputText;
import dev.heddle.harness.support.file.InputTextException;
import dev.heddle.harness.support.library.ProjectSettings;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.service.ServiceProcess;
import dev.heddle.system.container.ContainerImage;
import dev.heddle.system.container.LocalServer;
import dev.heddle.system.container.SimulatedContainer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The PostgreSQL installed on this machine, used in place of the official Docker image or of a server at a fixed
 * address.
 */
final class PostgresImage implements ContainerImage, LocalServer {
    private static final String SCRIPTS = "/docker-entrypoint-initdb.d/";
    private static final Pattern SETTING = Pattern.compile("(-c ?|--)(?<name>[\\w.-]+)=(?<value>.*)");

    /** The {@code initdb} arguments that have no effect visible to clients. */
    private static final String HARMLESS_ARGUMENTS = "(?i)(\\s*(--data-checksums|--no-?sync|--auth\\S*"
            + "|(-E ?|--encoding[= ])'?UTF-?8'?|--(locale|lc-\\w+)[= ]'?en_US.UTF-?8'?))*\\s*";

    @Override
    public void start(SimulatedContainer container) {
        Map<String, String> environment = new TreeMap<>(container.spec().environment());
        environment.values().removeIf(String::isEmpty);
        environment.forEach((name, value) -> {
            if (name.matches("POSTGRES_.*_FILE")
                    || (name.equals("POSTGRES_INITDB_ARGS") && !value.matches(HARMLESS_ARGUMENTS))) {
                throw container.unsupported(name + "=" + value, "remove that setting");
            }
        });
        DatabaseSetup.Credentials owner = owner(environment);
        Map<String, String> settings = settings(container);
        if (environment.containsKey("TZ")) {
            settings.putIfAbsent("timezone", environment.get("TZ"));
        }
        if (container.image().isFrom("timescale/timescaledb")) {
            settings.putIfAbsent("shared_preload_libraries", "timescaledb");
        }
        int port = Integer.parseInt(settings.getOrDefault("port", environment.getOrDefault("PGPORT", "5432")));
        boot(container.process(), container.hostPort(port), new DatabaseSetup(
                environment.getOrDefault("POSTGRES_DB", owner.user()), owner, scripts(container), settings));
        int version = PostgresServer.majorVersion();
        if (!container.image().isFrom("postgres")) {
            container.runsInstead("PostgreSQL " + version + " and the locally installed extensions");
        } else if (!container.image().tag().matches(version + "(\\D.*)?")) {
            container.runsInstead("PostgreSQL " + version);
        }
    }

    @Override
    public void offerTo(SimulatedProcess tests, ProjectSettings.LocalDatabase settings) {
        PostgresUrl url = PostgresUrl.parse(settings.url());
        DatabaseSetup setup = new DatabaseSetup(url.setup().database(), url.setup().owner(),
                settings.scripts().stream().map(name -> DatabaseSetup.readScript(name, tests.loader())).toList(),
                Map.of());
        tests.jvm().tcp().route(url.host(), url.port(), tests.node());
        tests.jvm().tcp().startOnDemand(url.port(), () -> boot(tests.startContainer("postgres"), url.port(), setup));
    }

    private static void boot(SimulatedProcess container, int port, DatabaseSetup setup) {
        PostgresServer server = new PostgresServer(setup);
        try {
            server.boot(ServiceProcess.inContainer(container, port));
        } catch (HookError error) {
            // A driver or a test framework would catch the error, and report it as a test failure.
            container.jvm().failAfterStep(error.fatal());
            throw error;
        }
        container.onKill(server::kill);
        container.releaseAtEnd(server::discardData);
    }

    private static DatabaseSetup.Credentials owner(Map<String, String> environment) {
        boolean trusts = "trust".equals(environment.get("POSTGRES_HOST_AUTH_METHOD"));
        if (!trusts && !environment.containsKey("POSTGRES_PASSWORD")) {
            throw new IllegalStateException("the image requires POSTGRES_PASSWORD, or POSTGRES_HOST_AUTH_METHOD=trust");
        }
        return new DatabaseSetup.Credentials(environment.getOrDefault("POSTGRES_USER", Postmaster.ADMIN),
                trusts ? "" : environment.get("POSTGRES_PASSWORD"));
    }

    /** Returns the settings from a command such as {@code postgres -c fsync=off -N 200}. */
    private static Map<String, String> settings(SimulatedContainer container) {
        Map<String, String> settings = new TreeMap<>();
        var words = container.spec().command().stream().filter(word -> !word.isEmpty())
                .dropWhile(word -> word.matches("docker-entrypoint.sh|postgres")).iterator();
        while (words.hasNext()) {
            String word = words.next();
            String option = word.matches("-[cN]") && words.hasNext() ? word + " " + words.next() : word;
            Matcher setting = SETTING.matcher(option.replaceFirst("^-N ?", "--max_connections="));
            if (!setting.matches() || option.matches("(-c ?|--)(ssl=(on|true|1)|(config|hba)[_-]file=.*)")) {
                throw container.unsupported("'" + option + "' in its command",
                        "pass only settings, as in postgres -c max_connections=200, and do not use TLS");
            }
            settings.put(setting.group("name").toLowerCase(Locale.ROOT).replace('-', '_'), setting.group("value"));
        }
        return settings;
    }

    /** Returns the scripts that the image would run, sorted by name. The server sees no other files. */
    private static List<String> scripts(SimulatedContainer container) {
        List<String> scripts = new ArrayList<>();
        Stream.of("postgis/postgis", "timescale/timescaledb").filter(container.image()::isFrom)
                .forEach(image -> scripts.add("CREATE EXTENSION " + image.substring(image.indexOf('/') + 1)));
        container.spec().files().forEach((path, bytes) -> {
            if (path.matches(SCRIPTS + "[^/]+\\.sql")) {
                scripts.add(textOf(container, bytes, path));
            } else if (!path.matches(SCRIPTS + "(\\..*|.*\\.md)?")) {
                throw container.unsupported("the file " + path, "use only *.sql files in " + SCRIPTS);
            }
        });
        return scripts;
    }

    private static String textOf(SimulatedContainer container, byte[] script, String path) {
        try {
            return InputText.decode(script, path);
        } catch (InputTextException e) {
            throw container.unsupported("an unreadable script (" + e.getMessage() + ")", "use only scripts in UTF-8");
        }
    }
}
