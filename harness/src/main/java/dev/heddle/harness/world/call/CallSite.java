package dev.heddle.harness.world.call;

import dev.heddle.harness.world.delivery.Node;

/**
 * The identity of a call across executions. Nodes whose names differ only in a trailing number count as one.
 *
 * @param peer the called node, or an empty string for a disk or a service without a node
 * @param location the application's innermost source line, or an empty string if a library makes the call by itself
 */
public record CallSite(String caller, String peer, CallPurpose purpose, String location) {
    static String roleOf(Node node) {
        return node == null ? "" : node.name().replaceFirst("\\d+$", "*");
    }

    /** Returns a description without the location, such as {@code billing* -> db: insert into invoices}. */
    public String words() {
        return caller + (peer.isEmpty() ? "" : " -> " + peer) + ": " + purpose.text();
    }
}
