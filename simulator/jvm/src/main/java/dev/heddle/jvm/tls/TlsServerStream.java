package dev.heddle.jvm.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/** The server's end of a TLS connection, for code that must not block. */
public final class TlsServerStream {
    private static final byte[] NO_DATA = {};

    private final SSLEngine engine;
    private final Consumer<byte[]> network;
    private ByteBuffer input = ByteBuffer.allocate(0);

    /** @param network sends the handshake bytes */
    public TlsServerStream(SSLContext context, Consumer<byte[]> network) {
        this.network = network;
        engine = context.createSSLEngine();
        engine.setUseClientMode(false);
    }

    /** Returns a server context with a certificate for a host. */
    public static SSLContext contextOf(String host) throws GeneralSecurityException, IOException {
        char[] password = host.toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(Certificates.storeOf(Certificates.issue(List.of(host)), "JKS", password), password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), new TrustManager[0], null);
        return context;
    }

    /** Takes the bytes that have arrived, and returns the data of all complete records. */
    public byte[] decrypt(byte[] arrived) throws SSLException {
        input = ByteBuffer.allocate(input.remaining() + arrived.length).put(input).put(arrived).flip();
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        ByteArrayOutputStream replies = new ByteArrayOutputStream();
        for (boolean progress = true; progress && input.hasRemaining();) {
            ByteBuffer record = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
            progress = engine.unwrap(input, record).getStatus() == SSLEngineResult.Status.OK;
            data.write(record.array(), 0, record.position());
            replies.writeBytes(encrypt(NO_DATA));
        }
        network.accept(replies.toByteArray());
        return data.toByteArray();
    }

    /** Returns the records for the given data, preceded by any that the handshake needs. */
    public byte[] encrypt(byte[] data) throws SSLException {
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        ByteBuffer rest = ByteBuffer.wrap(data);
        for (boolean progress = true; progress;) {
            for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                task.run();
            }
            ByteBuffer record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
            progress = (rest.hasRemaining() || engine.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NEED_WRAP)
                    && engine.wrap(rest, record).bytesProduced() > 0;
            records.write(record.array(), 0, record.position());
        }
        return records.toByteArray();
    }

    public boolean hasInputEnded() {
        return engine.isInboundDone();
    }
}
