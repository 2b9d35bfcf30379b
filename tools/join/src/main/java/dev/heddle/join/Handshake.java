package dev.heddle.join;

import com.hazelcast.config.Config;
import com.hazelcast.config.SocketInterceptorConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.nio.MemberSocketInterceptor;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.search.Joining;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The mutual authentication at the start of each connection, before Hazelcast reads a byte. Each side sends a random
 * challenge, and then an HMAC of both challenges, so the secret itself is never sent.
 *
 * <p>The HMAC also covers the address that was dialed. Otherwise an attacker listening on a port that the members try
 * could relay a member's proof to another member.
 */
final class Handshake implements MemberSocketInterceptor {
    private static final int MIN_SECRET_LENGTH = 16;
    private static final String ALGORITHM = "HmacSHA256";
    /** The length of a challenge, and of a proof. */
    private static final int BYTES = 32;
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final byte CALLER = 1;
    private static final byte LISTENER = 2;

    private final SecretKeySpec key;
    private final Consumer<String> notes;
    private final SecureRandom random = new SecureRandom();
    private final Set<InetAddress> refused = ConcurrentHashMap.newKeySet();

    /**
     * @param notes receives a warning for each machine that lacks the secret
     * @throws UsageException if the secret is missing or too short
     */
    Handshake(String secret, Consumer<String> notes) {
        if (secret == null || secret.length() < MIN_SECRET_LENGTH) {
            throw new UsageException("--join requires a shared secret of at least " + MIN_SECRET_LENGTH + " characters;"
                    + " set " + Joining.SECRET + " to the same random string for all processes, such as the output of"
                    + " 'openssl rand -hex 16'");
        }
        key = new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), ALGORITHM);
        this.notes = notes;
    }

    /** Starts a member that runs this handshake on all its connections. */
    HazelcastInstance start(Config config) {
        config.getAdvancedNetworkConfig().getEndpointConfigs().values().forEach(
                endpoint -> endpoint.setSocketInterceptorConfig(new SocketInterceptorConfig().setEnabled(true)));
        // The open-source edition asks its node extension for the interceptor, and ignores one in the configuration.
        return HazelcastInstanceFactory.newHazelcastInstance(config, null, new DefaultNodeContext() {
            @Override
            public NodeExtension createNodeExtension(Node node) {
                return new DefaultNodeExtension(node) {
                    @Override
                    public MemberSocketInterceptor getSocketInterceptor(EndpointQualifier endpoint) {
                        return Handshake.this;
                    }
                };
            }
        });
    }

    @Override
    public void init(Properties properties) {
        // The constructor already received all settings.
    }

    @Override
    public void onConnect(Socket socket) throws IOException {
        authenticate(socket, CALLER, LISTENER, socket.getInetAddress(), socket.getPort());
    }

    @Override
    public void onAccept(Socket socket) throws IOException {
        authenticate(socket, LISTENER, CALLER, socket.getLocalAddress(), socket.getLocalPort());
    }

    private void authenticate(Socket socket, byte role, byte otherRole, InetAddress dialed, int port)
            throws IOException {
        int timeoutMillis = socket.getSoTimeout();
        socket.setSoTimeout(TIMEOUT_MILLIS);
        byte[] own = new byte[BYTES];
        random.nextBytes(own);
        byte[] other = exchange(socket, own);
        byte[] address = (HexFormat.of().formatHex(dialed.getAddress()) + port).getBytes(StandardCharsets.UTF_8);
        byte[] received = exchange(socket, proof(role, own, other, address));
        if (!MessageDigest.isEqual(received, proof(otherRole, other, own, address))) {
            String remark = "rejected a connection from a process on " + socket.getInetAddress().getHostAddress()
                    + " that does not have the same " + Joining.SECRET;
            if (refused.add(socket.getInetAddress())) {
                notes.accept(remark);
            }
            throw new IOException(remark);
        }
        socket.setSoTimeout(timeoutMillis);
    }

    private static byte[] exchange(Socket socket, byte[] sent) throws IOException {
        socket.getOutputStream().write(sent);
        byte[] received = new byte[BYTES];
        new DataInputStream(socket.getInputStream()).readFully(received);
        return received;
    }

    private byte[] proof(byte role, byte[] ofProver, byte[] ofVerifier, byte[] address) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            mac.update(role);
            mac.update(ofProver);
            mac.update(ofVerifier);
            return mac.doFinal(address);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(ALGORITHM + " is not available", e);
        }
    }
}
