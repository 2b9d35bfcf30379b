package dev.heddle.jvm.net;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.channels.MembershipKey;
import java.nio.channels.MulticastChannel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The multicast groups that one UDP socket has joined. The interface identifies a membership, but does not restrict
 * it: as with a loopback address, the nodes may be configured to share a machine.
 */
final class Memberships {
    private final List<Membership> joined = new ArrayList<>();
    /** The socket's channel, or null. */
    MulticastChannel channel;

    /** Returns true if a datagram from a source to a group reaches the socket. */
    boolean admit(InetAddress group, InetAddress source) {
        return joined.stream().anyMatch(one -> one.group.equals(group) && one.admits(source));
    }

    /**
     * Returns the membership in a group.
     *
     * @param source the only sender that is admitted, or null for all
     */
    Optional<MembershipKey> find(InetAddress group, NetworkInterface device, InetAddress source) {
        return joined.stream().filter(one -> one.isIn(group, device) && Objects.equals(one.source, source))
                .findFirst().map(MembershipKey.class::cast);
    }

    /**
     * Joins a group, or returns the existing membership. Invalid arguments are rejected with the JDK's messages.
     *
     * @param source the only sender that is admitted, or null for all
     */
    MembershipKey join(InetAddress group, NetworkInterface device, InetAddress source) {
        if (!group.isMulticastAddress()) {
            throw new IllegalArgumentException("Group not a multicast address");
        }
        if (source != null) {
            requireSource(source, group);
        }
        Optional<MembershipKey> existing = find(group, Objects.requireNonNull(device, "device"), source);
        if (existing.isPresent()) {
            return existing.get();
        }
        // The JDK has these two messages the wrong way round.
        if (source == null && joined.stream().anyMatch(one -> one.isIn(group, device))) {
            throw new IllegalStateException("Already a member to receive all packets");
        }
        if (find(group, device, null).isPresent()) {
            throw new IllegalStateException("Already have source-specific membership");
        }
        Membership added = new Membership(group, device, source);
        joined.add(added);
        return added;
    }

    private static void requireSource(InetAddress source, InetAddress group) {
        if (source.isAnyLocalAddress()) {
            throw new IllegalArgumentException("Source address is a wildcard address");
        }
        if (source.isMulticastAddress()) {
            throw new IllegalArgumentException("Source address is multicast address");
        }
        if (source.getClass() != group.getClass()) {
            throw new IllegalArgumentException("Source address is different type to group");
        }
    }

    void dropAll() {
        joined.clear();
    }

    private final class Membership extends MembershipKey {
        private final InetAddress group;
        private final NetworkInterface device;
        private final InetAddress source;
        private final Set<InetAddress> blocked = new HashSet<>();

        Membership(InetAddress group, NetworkInterface device, InetAddress source) {
            this.group = group;
            this.device = device;
            this.source = source;
        }

        boolean isIn(InetAddress otherGroup, NetworkInterface otherDevice) {
            return group.equals(otherGroup) && device.getName().equals(otherDevice.getName());
        }

        /** Returns true if a sender passes the filter. A loopback address stands for any node. */
        boolean admits(InetAddress sender) {
            if (source == null) {
                return !blocked.contains(sender);
            }
            return source.equals(sender) || source.isLoopbackAddress();
        }

        @Override
        public boolean isValid() {
            return joined.contains(this);
        }

        @Override
        public void drop() {
            joined.remove(this);
        }

        @Override
        public MembershipKey block(InetAddress sender) {
            if (source != null) {
                throw new IllegalStateException("key is source-specific");
            }
            if (!isValid()) {
                throw new IllegalStateException("key is no longer valid");
            }
            requireSource(sender, group);
            blocked.add(sender);
            return this;
        }

        @Override
        public MembershipKey unblock(InetAddress sender) {
            if (!blocked.contains(sender)) {
                throw new IllegalStateException("not blocked");
            }
            blocked.remove(sender);
            return this;
        }

        @Override
        public MulticastChannel channel() {
            return channel;
        }

        @Override
        public InetAddress group() {
            return group;
        }

        @Override
        public NetworkInterface networkInterface() {
            return device;
        }

        @Override
        public InetAddress sourceAddress() {
            return source;
        }

        @Override
        public String toString() {
            String from = source == null ? "" : "," + source.getHostAddress();
            return "<" + group.getHostAddress() + "," + device.getName() + from + ">";
        }
    }
}
