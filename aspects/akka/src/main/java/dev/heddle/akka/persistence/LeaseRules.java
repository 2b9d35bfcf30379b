package dev.heddle.akka.persistence;

import akka.coordination.lease.LeaseSettings;
import com.typesafe.config.Config;
import java.time.Duration;

/** The rules that follow from the settings of a lease, and from the library that they name. */
final class LeaseRules {
    /** The package of the Kubernetes lease, whose library is optional. */
    static final String KUBERNETES = "akka.coordination.lease.kubernetes.";

    private static final String CLASS = "lease-class";
    private static final String MAX_RETRIES = "heartbeat-max-retries";
    private static final String REQUEST_TIMEOUT = "api-server-request-timeout";
    /** The default since Pekko Management 2.0. Earlier releases do not retry, and lack the setting. */
    private static final int DEFAULT_MAX_RETRIES = 3;

    private final LeaseSettings settings;
    private final Config config;
    private final String implementation;

    LeaseRules(LeaseSettings settings) {
        this.settings = settings;
        config = settings.leaseConfig();
        implementation = config.hasPath(CLASS) ? config.getString(CLASS) : "";
    }

    /** Returns false if the settings name another implementation, which need only keep the contract of a lease. */
    boolean isKubernetes() {
        return implementation.isEmpty() || implementation.contains("Kubernetes");
    }

    /** Returns true if the settings name a class of the Kubernetes lease, and that class is on the classpath. */
    boolean hasKubernetesLibrary() {
        if (!implementation.startsWith(KUBERNETES)) {
            return false;
        }
        try {
            Class.forName(implementation, false, LeaseSettings.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** Returns how often a failed renewal is repeated before the lease is lost. */
    int maxRetries() {
        if (config.hasPath(MAX_RETRIES)) {
            return config.getInt(MAX_RETRIES);
        }
        return isKubernetes() && !hasKubernetesLibrary() ? DEFAULT_MAX_RETRIES : 0;
    }

    /** Returns the time after a renewal for which others must wait. The Kubernetes lease ends two intervals early. */
    Duration validity() {
        long marginNanos = isKubernetes() ? 2 * settings.timeoutSettings().heartbeatInterval().toNanos() : 0;
        return Duration.ofNanos(settings.timeoutSettings().heartbeatTimeout().toNanos() - marginNanos);
    }

    /** Returns the time that the Kubernetes lease allows for one request. By default, two fit into an operation. */
    Duration requestTimeout() {
        if (config.hasPath(REQUEST_TIMEOUT) && !config.getString(REQUEST_TIMEOUT).isBlank()) {
            return config.getDuration(REQUEST_TIMEOUT);
        }
        return Duration.ofNanos(settings.timeoutSettings().operationTimeout().toNanos() * 2 / 5);
    }
}
