package dev.heddle.extensions.init;

import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The settings of a packaged Quarkus service, which runs with the profile {@code prod}. */
final class QuarkusSettings {
    private static final String PROFILE = "prod";
    private static final String DATABASE = "postgresql://localhost:5432/app";

    private final BuiltModule module;
    /** The values of the files, with their placeholders. */
    private final SortedMap<String, String> written = new TreeMap<>();

    QuarkusSettings(BuiltModule module) throws IOException {
        this.module = module;
        Map<String, String> ofProfile = new TreeMap<>();
        for (Map<String, String> document : SettingFiles.documents(module, "application")) {
            document.forEach((key, value) -> {
                if (!key.startsWith("%")) {
                    written.put(key, value);
                } else if (key.matches("%([\\w-]+,)*" + PROFILE + "(,[\\w-]+)*\\..*")) {
                    ofProfile.put(key.substring(key.indexOf('.') + 1), value);
                }
            });
        }
        written.putAll(ofProfile);
        SettingFiles.documents(module, "application-" + PROFILE).forEach(written::putAll);
    }

    /**
     * Returns the settings with which the service is simulated.
     *
     * @param required returns a value for a variable without a default
     */
    SortedMap<String, String> values(UnaryOperator<String> required) {
        SortedMap<String, String> values = new TreeMap<>(written);
        values.putAll(forSimulation());
        values.putAll(module.systemProperties());
        values.replaceAll((key, value) -> SettingFiles.resolve(value, values, required));
        return values;
    }

    /** Returns the settings that the files leave to a deployment, because Quarkus starts a database for developers. */
    Map<String, String> forSimulation() {
        Map<String, String> missing = new TreeMap<>();
        if (module.uses("quarkus-jdbc-postgresql")) {
            missing.put("quarkus.datasource.jdbc.url", "jdbc:" + DATABASE);
        }
        if (module.uses("quarkus-reactive-pg-client")) {
            missing.put("quarkus.datasource.reactive.url", DATABASE);
        }
        if (!missing.isEmpty()) {
            missing.put("quarkus.datasource.username", "app");
            missing.put("quarkus.datasource.password", "app");
        }
        missing.keySet().removeIf(key -> written.containsKey(key) || module.systemProperties().containsKey(key));
        return missing;
    }
}
