package dev.heddle.examples.libraries;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.HttpReply;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Scenario;
import dev.heddle.api.http.HttpService;
import java.time.Duration;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.management.cluster.bootstrap.ClusterBootstrap;
import org.apache.pekko.management.javadsl.PekkoManagement;
import org.junit.jupiter.api.Test;

/** A service that is configured for Kubernetes forms its cluster, although no Kubernetes exists. */
class ClusterBootstrapTest {
    @Test
    void heddleFormsTheClusterWithoutAKubernetesApi() {
        Heddle.settings().executions(1).fuzz(ClusterBootstrapTest::scenario);
    }

    @Test
    void theRealDiscoveryRunsIfTheScenarioHasItsServer() {
        Throwable failure = assertThrows(Throwable.class, () -> Heddle.settings().executions(1).fuzz(
                () -> scenario().uses(HttpService.of("https://kubernetes:443", request -> new HttpReply(200, "{}")))));

        assertTrue(failure.getMessage().contains("serviceaccount/ca.crt"), failure::getMessage);
    }

    static ProcessScenario scenario() {
        var nodes = Scenario.nodes(2, i -> Scenario.process("n" + i, ClusterBootstrapTest::start)
                .env("KUBERNETES_SERVICE_HOST", "kubernetes").env("KUBERNETES_SERVICE_PORT", "443")
                .property("pekko.actor.provider", "cluster").property("pekko.discovery.method", "kubernetes-api"));
        return Scenario.processes(nodes).runsFor(Duration.ofSeconds(40)).rounds(1);
    }

    private static void start(String[] arguments) throws InterruptedException {
        ActorSystem system = ActorSystem.create("shop");
        PekkoManagement.get(system).start();
        ClusterBootstrap.get(system).start();
        Thread.sleep(30_000);
        if (Cluster.get(system).state().members().size() != 2) {
            throw new IllegalStateException("the cluster has not formed");
        }
    }
}
