package dev.heddle.akka.persistence;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import dev.heddle.jvm.process.SimulatedProcess;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A check for whether the scenario includes a plugin's server. If so, Heddle runs the plugin instead of replacing it.
 */
public final class ServerSettings {
    private static final Pattern IN_URL = Pattern.compile("//(?:[^/@]*@)?([\\w.-]+)(?::([0-9]{1,5}))?");
    private static final Pattern ADDRESS = Pattern.compile("([\\w.-]+)(?::([0-9]{1,5}))?");
    private static final Pattern KEY_OF_ADDRESS = Pattern.compile("(?i).*(host|server|contact|address|endpoint)[^.]*");
    /** The suffix of a key whose value names the environment variable that holds the real value. */
    private static final String INDIRECT = "-env-name";

    private ServerSettings() {}

    /** Returns true if a plugin's settings contain the address of a server in the scenario. */
    public static boolean nameServer(Config settings) {
        List<String> hosts = new ArrayList<>();
        Set<Integer> ports = new HashSet<>();
        for (Map.Entry<String, ConfigValue> setting : settings.entrySet()) {
            String given = String.valueOf(setting.getValue().unwrapped());
            String value = setting.getKey().endsWith(INDIRECT) ? Objects.toString(System.getenv(given), "") : given;
            if (value.matches("[0-9]{1,5}")) {
                ports.add(Integer.valueOf(value));
            }
            boolean bare = KEY_OF_ADDRESS.matcher(setting.getKey()).matches() && !value.contains("//");
            (bare ? ADDRESS : IN_URL).matcher(value).results().forEach(address -> {
                hosts.add(address.group(1));
                if (address.group(2) != null) {
                    ports.add(Integer.valueOf(address.group(2)));
                }
            });
        }
        return hosts.stream().anyMatch(host -> SimulatedProcess.current().jvm().tcp().leadsToServer(host, ports));
    }

    /** Returns true if an actor system uses Cluster Bootstrap with a discovery method that queries such a server. */
    public static boolean discoverByServer(Config all) {
        // The build for Pekko would translate a whole path as if it were the name of a package.
        Config library = all.getConfig("akka");
        String ofBootstrap = "management.cluster.bootstrap.contact-point-discovery.discovery-method";
        if (!library.hasPath(ofBootstrap)) {
            return false;
        }
        String method = library.getString(ofBootstrap);
        String name = method.endsWith(".discovery") ? library.getString("discovery.method") : method;
        return name.matches("[\\w-]+") && library.hasPath("discovery." + name)
                && nameServer(library.getConfig("discovery." + name));
    }
}
