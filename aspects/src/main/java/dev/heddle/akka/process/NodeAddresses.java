package dev.heddle.akka.process;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import dev.heddle.harness.world.Node;
import java.util.ArrayList;
import java.util.List;

/** The addresses of a cluster's nodes. */
final class NodeAddresses {
    private static final int PORT = 2551;

    private final List<Node> nodes;
    private final List<Address> addresses = new ArrayList<>();

    NodeAddresses(List<Node> nodes) {
        this.nodes = nodes;
    }

    /**
     * Gives all nodes their addresses, since a node can be mentioned before it starts. A node takes the address of the
     * seed node with the same index or, if there is none, derives it from its name.
     */
    void assign(List<String> seeds, String systemName) {
        String clusterName = seeds.isEmpty() ? systemName : AddressFromURIString.parse(seeds.get(0)).system();
        addresses.clear();
        for (Node node : nodes) {
            addresses.add(node.index() < seeds.size()
                    ? AddressFromURIString.parse(seeds.get(node.index()))
                    : new Address("akka", clusterName, node.name(), PORT));
        }
    }

    Address of(Node node) {
        return addresses.get(node.index());
    }

    /** Returns the node at an address, or null. */
    Node at(Address address) {
        int index = addresses.indexOf(address);
        return index < 0 ? null : nodes.get(index);
    }

    /** Returns the name of the node at an address such as {@code akka://cluster@n1:2551}, or the address itself. */
    String nameAt(String uri) {
        for (int i = 0; i < addresses.size(); i++) {
            if (uri.equals(addresses.get(i).toString())) {
                return nodes.get(i).name();
            }
        }
        return uri;
    }
}
