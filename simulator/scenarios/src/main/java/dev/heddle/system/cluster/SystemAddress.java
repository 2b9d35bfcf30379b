package dev.heddle.system.cluster;

/** The address of an actor system. In a configured address, the host may be empty and the port may be 0. */
public record SystemAddress(String protocol, String system, String host, int port) {
    SystemAddress withHost(String other) {
        return new SystemAddress(protocol, system, other, port);
    }

    SystemAddress withPort(int other) {
        return new SystemAddress(protocol, system, host, other);
    }

    /** Returns the address in the actor library's format. */
    @Override
    public String toString() {
        return protocol + "://" + system + "@" + host + ":" + port;
    }
}
