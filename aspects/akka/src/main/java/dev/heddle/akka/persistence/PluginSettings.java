package dev.heddle.akka.persistence;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import java.util.List;

/** The settings of persistence plugins whose jars are missing. Akka Persistence may be missing too. */
public final class PluginSettings {
    private static final List<String> KINDS = List.of("journal", "snapshot-store", "state");

    private PluginSettings() {}

    /**
     * Adds an empty section for each plugin that a configuration names but does not define. Akka reads that section
     * before Heddle can replace the plugin.
     *
     * @param config resolved settings
     */
    public static Config completed(Config config) {
        Config complete = config;
        for (String kind : KINDS) {
            String key = "persistence." + kind + ".plugin";
            String plugin = config.getConfig("akka").hasPath(key) ? config.getConfig("akka").getString(key) : "";
            if (!plugin.isEmpty() && !config.hasPath(plugin + ".class")) {
                complete = complete.withValue(plugin + ".class", ConfigValueFactory.fromAnyRef(""));
            }
        }
        return complete;
    }
}
