package dev.heddle.extensions.init;

import dev.heddle.requests.ModuleFiles;
import dev.heddle.requests.ServiceFacts;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The servers, cluster and HTTP interface of a service, as its configuration, libraries and sources suggest. */
final class ServiceInspection implements ServiceFacts {
    private static final String POSTGRES_DRIVER = ".*postgres.*|vertx-pg-client|skunk-core";
    private static final String KAFKA_CLIENT = "kafka-clients";
    /** Matches a PostgreSQL URL. The group omits the credentials and the parameters. */
    private static final Pattern POSTGRES = Pattern.compile(
            "postgres(?:ql)?://(?:[^\\s@/\"]*@)?([\\w.-]+(?::\\d+)?/[\\w-]*)");
    /** Matches a URL without a host, which means this machine. The group is the database. */
    private static final Pattern LOCAL_POSTGRES = Pattern.compile("jdbc:postgresql:([\\w-]+)");
    private static final Pattern BROKER = Pattern.compile("([\\w.-]+:[12]?909\\d)\\b");
    private static final Pattern OTHER_DATABASE = Pattern.compile("(?i)mysql|maria|h2|oracle|sqlserver|mssql|yugabyte");
    private static final Pattern MIGRATION = Pattern.compile("flywaydb\\.core|fly4s\\.|liquibase\\.\\S");
    private static final Pattern CREATES_TABLE = Pattern.compile("(?i)(create|alter)\\s+table");

    final ApplicationConfig config;
    final BuiltModule module;
    final String sources;
    /** The configured values, followed by the files that may contain an address. */
    private final String addresses;

    private ServiceInspection(BuiltModule module) throws IOException {
        this.module = module;
        sources = files().text(ModuleFiles.SOURCE);
        config = ApplicationConfig.read(module, sources);
        // The YAML of Spring and Quarkus is among the values, without the profiles that are not active.
        String yaml = uses("spring-boot|quarkus-core") ? "" : files().text("application\\.ya?ml");
        addresses = String.join("\n", String.join("\n", config.values().values()),
                String.join("\n", config.variables().values()), yaml, sources);
    }

    /**
     * Inspects a module. If its configuration lacks a server's address, uses the first other profile or configuration
     * file that has the address.
     */
    static ServiceInspection of(BuiltModule module) throws IOException {
        ServiceInspection standard = new ServiceInspection(module);
        return module.uses("spring-boot") ? standard.withBestProfile() : standard.withBestFile();
    }

    private ServiceInspection withBestProfile() throws IOException {
        if (missingServers().isEmpty()) {
            return this;
        }
        for (String profiles : new SpringSettings(module).alternatives()) {
            ServiceInspection other = new ServiceInspection(module.withProperty(SpringSettings.ACTIVE, profiles));
            if (other.missingServers().size() < missingServers().size()) {
                return other;
            }
        }
        return this;
    }

    private ServiceInspection withBestFile() throws IOException {
        // Play does not start without a configuration, so it must have one with another name.
        boolean lacksFile = uses("play-server") && files().named("application\\.conf").isEmpty();
        if (module.configuration().isPresent()) {
            // The build has chosen a file.
            return this;
        }
        if (missingServers().isEmpty() && !lacksFile) {
            return this;
        }
        List<Path> files = new ArrayList<>(files().named("(.*(local|dev).*|application)\\.conf"));
        files().named("(?!reference\\.|.*test).*\\.conf").stream().filter(file -> !files.contains(file))
                .filter(file -> file.toString().matches("(.*/)?(conf|resources)/[^/]*")).forEach(files::add);
        for (Path file : files) {
            try {
                ServiceInspection other = new ServiceInspection(module.configuredBy(file));
                boolean addsServer = other.missingServers().size() < missingServers().size();
                boolean configuresPlay = lacksFile && other.config.first("play\\..*").isPresent();
                boolean keepsSettings = other.config.values().keySet().containsAll(config.values().keySet());
                if (keepsSettings && (lacksFile ? configuresPlay : addsServer)) {
                    return other;
                }
            } catch (UsageException notHocon) {
                // The file belongs to another program, or is a template.
            }
        }
        return this;
    }

    @Override
    public ModuleFiles files() {
        return module.files();
    }

    @Override
    public boolean uses(String artifact) {
        return module.uses(artifact);
    }

    @Override
    public Optional<String> setting(String path) {
        return config.first(path);
    }

    /** Returns the servers for which the service has a client library, but no known address. */
    List<String> missingServers() {
        List<String> missing = new ArrayList<>();
        if (uses(POSTGRES_DRIVER) && postgres().isEmpty()) {
            missing.add("Postgres");
        }
        if (uses(KAFKA_CLIENT) && kafka().isEmpty()) {
            missing.add("Kafka");
        }
        return missing;
    }

    boolean isCluster() {
        return config.first("(akka|pekko)\\.actor\\.provider").filter(name -> name.contains("cluster")).isPresent();
    }

    /** Returns the JDBC URL of the service's PostgreSQL database. */
    Optional<String> postgres() {
        if (!uses(POSTGRES_DRIVER)) {
            return Optional.empty();
        }
        Stream<String> parents = Stream.concat(
                config.paths(".*\\.port(Number)?").filter(path -> config.values().get(path).matches("\\d?543\\d")),
                config.paths(".*\\.(databaseName|dbname|connection-factory\\.(host|database))"))
                .map(path -> Pattern.quote(path.substring(0, path.lastIndexOf('.') + 1)));
        Stream<String> inParts = parents.map(parent -> "%s:%s/%s".formatted(
                config.first(parent + "(host|hostname|serverName)").orElse("localhost"),
                config.first(parent + "port(Number)?").orElse("5432"),
                config.first(parent + "((database|db)-?(name)?|name)").orElse("postgres")));
        return Stream.concat(matches(POSTGRES, addresses), inParts).findFirst()
                .or(() -> matches(LOCAL_POSTGRES, addresses).map("localhost:5432/"::concat).findFirst())
                .map("jdbc:postgresql://"::concat);
    }

    /** Returns the SQL files and resources that create the tables, unless the service seems to run them itself. */
    List<String> schema() throws IOException {
        if (runsMigrations() || evolutions() > 0 || frameworkCreatesTables()) {
            return List.of();
        }
        List<String> scripts = new ArrayList<>();
        for (Path file : files().named(".*\\.sql")) {
            String path = module.project().relativize(file).toString();
            boolean isForOtherDatabase = OTHER_DATABASE.matcher(path).find();
            boolean isRunByService = sources.contains(file.getFileName().toString());
            if (!isForOtherDatabase && !isRunByService && CREATES_TABLE.matcher(files().read(file)).find()) {
                scripts.add(path);
            }
        }
        // V2 comes before V10.
        scripts.sort(Comparator.comparing(path -> path.replaceAll("\\d+", "0000$0").replaceAll("0*(\\d{5,})", "$1")));
        boolean needsJournal = scripts.isEmpty() && uses("(akka|pekko)-persistence-jdbc")
                && !CREATES_TABLE.matcher(sources).find();
        return needsJournal ? List.of("schema/postgres/postgres-create-schema.sql") : scripts;
    }

    private boolean runsMigrations() throws IOException {
        if (!uses("flyway-core|liquibase-core")) {
            return false;
        }
        // A service may have such a library only for its tests, or for a task of its build.
        boolean isCalledBySources = MIGRATION.matcher(files().ofWholeProject().text(ModuleFiles.SOURCE)).find();
        boolean isCalledByFramework =
                uses("flyway-play|play-liquibase|spring-boot|(micronaut|quarkus|dropwizard)-.*");
        return isCalledBySources || isCalledByFramework;
    }

    private boolean frameworkCreatesTables() {
        String hibernateMode = config.first("spring\\.jpa\\.hibernate\\.ddl-?auto"
                + "|quarkus\\.hibernate-orm\\.(database\\.generation|schema-management\\.strategy)").orElse("");
        String scriptMode = config.first("spring\\.(sql\\.init\\.|datasource\\.initialization-)mode").orElse("");
        return hibernateMode.matches("(drop-and-)?create.*|update") || scriptMode.equalsIgnoreCase("always");
    }

    boolean hasEvolutions() {
        return uses("play-(jdbc|slick)-evolutions");
    }

    /** Returns the number of Play's migration scripts for the default database. */
    long evolutions() throws IOException {
        if (!hasEvolutions()) {
            return 0;
        }
        return files().named("\\d+\\.sql").stream()
                .filter(script -> script.resolveSibling("").endsWith("evolutions/default")).count();
    }

    /** Returns the address of the service's first Kafka broker. */
    Optional<String> kafka() {
        if (!uses(KAFKA_CLIENT)) {
            return Optional.empty();
        }
        return config.first(".*(bootstrap.?servers?|brokers)\"?").map(list -> list.replaceAll("\\[|[,\\]].*", ""))
                .or(() -> matches(BROKER, addresses).findFirst());
    }

    private static Stream<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }
}
