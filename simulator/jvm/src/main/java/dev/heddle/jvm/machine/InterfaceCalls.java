package dev.heddle.jvm.machine;

import dev.heddle.harness.world.delivery.Node;
import dev.heddle.jvm.net.Hosts;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.thread.Carrier;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The network interfaces of a machine: {@code lo}, and {@code eth0} with the address of the node. */
public final class InterfaceCalls {
    private static final String INTERFACE = "java.net.NetworkInterface.";
    private static final String LOOPBACK = "lo";

    private InterfaceCalls() {}

    @Intercept.Native(INTERFACE + "getAll")
    public static NetworkInterface[] all() {
        Carrier.current().dependsOnProcess();
        NetworkInterface loopback = create(LOOPBACK, 1, InetAddress.getLoopbackAddress());
        Node node = Carrier.current().runsSharedInitializer() ? null : SimulatedProcess.current().node();
        return node == null
                ? new NetworkInterface[] {loopback}
                : new NetworkInterface[] {create("eth0", 2, hosts().addressOf(node)), loopback};
    }

    private static NetworkInterface create(String name, int index, InetAddress address) {
        Object binding = Memory.UNSAFE.allocateInstance(InterfaceAddress.class);
        set(binding, "address", address);
        set(binding, "broadcast", isLoopback(name) ? null : Hosts.subnetBroadcast());
        Memory.UNSAFE.putShort(binding, Memory.offset(InterfaceAddress.class, "maskLength"), (short) Byte.SIZE);
        Object created = Memory.UNSAFE.allocateInstance(NetworkInterface.class);
        set(created, "name", name);
        set(created, "displayName", name);
        set(created, "addrs", new InetAddress[] {address});
        set(created, "bindings", new InterfaceAddress[] {(InterfaceAddress) binding});
        set(created, "childs", new NetworkInterface[0]);
        Memory.UNSAFE.putInt(created, Memory.offset(NetworkInterface.class, "index"), index);
        return (NetworkInterface) created;
    }

    private static void set(Object object, String field, Object value) {
        Memory.UNSAFE.putReference(object, Memory.offset(object.getClass(), field), value);
    }

    private static NetworkInterface find(Predicate<NetworkInterface> wanted) {
        return Stream.of(all()).filter(wanted).findFirst().orElse(null);
    }

    @Intercept.Native(INTERFACE + "getByName0")
    public static NetworkInterface byName(String name) {
        return find(one -> one.getName().equals(name));
    }

    @Intercept.Native(INTERFACE + "getByIndex0")
    public static NetworkInterface byIndex(int index) {
        return find(one -> one.getIndex() == index);
    }

    @Intercept.Native(INTERFACE + "getByInetAddress0")
    public static NetworkInterface byAddress(InetAddress address) {
        return find(one -> one.inetAddresses().anyMatch(address::equals));
    }

    @Intercept.Native(INTERFACE + "boundInetAddress0")
    public static boolean isOwn(InetAddress address) {
        return byAddress(address) != null;
    }

    @Intercept.Native(INTERFACE + "isUp0")
    public static boolean isUp() {
        return true;
    }

    @Intercept.Native(INTERFACE + "isP2P0")
    public static boolean isPointToPoint() {
        return false;
    }

    /** Returns false for the loopback interface, as Linux does. */
    @Intercept.Native(INTERFACE + "supportsMulticast0")
    public static boolean supportsMulticast(String name) {
        return !isLoopback(name);
    }

    @Intercept.Native(INTERFACE + "isLoopback0")
    public static boolean isLoopback(String name) {
        return name.equals(LOOPBACK);
    }

    @Intercept.Native(INTERFACE + "getMTU0")
    public static int maxPacketBytes(String name) {
        return isLoopback(name) ? 65_536 : 1_500;
    }

    /** Returns a hardware address that ends with the IP address, as in a container. */
    @Intercept.Native(INTERFACE + "getMacAddr0")
    public static byte[] hardwareAddress(byte[] address, String name) {
        return isLoopback(name) ? null : ByteBuffer.allocate(6).putShort((short) 0x0242).put(address).array();
    }

    @Intercept.Body("java.net.InetAddress.isReachable")
    public static boolean isReachable(InetAddress address) {
        return address.isLoopbackAddress() || hosts().isUp(address);
    }

    private static Hosts hosts() {
        return SimulatedProcess.current().jvm().tcp().hosts();
    }
}
