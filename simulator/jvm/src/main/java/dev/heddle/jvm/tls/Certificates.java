package dev.heddle.jvm.tls;

import dev.heddle.harness.support.random.Rng;
import dev.heddle.jvm.thread.Unsimulated;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The certificate authority that the processes of a scenario trust (RFC 5280). Its certificates are valid at any date.
 * All keys are derived from constants, so they are the same in every run, and provide no security.
 */
public final class Certificates {
    private static final String AUTHORITY = "Heddle simulation";
    private static final byte[] ECDSA_WITH_SHA256 = Der.sequence(Der.objectId("2a8648ce3d040302"));
    private static final String COMMON_NAME = "550403";
    private static final String ALTERNATIVE_NAMES = "551d11";
    private static final String BASIC_CONSTRAINTS = "551d13";
    /** The tags for certificate fields and name types. */
    private static final int VERSION = 0xA0;
    private static final int EXTENSIONS = 0xA3;
    private static final int DNS_NAME = 0x82;
    private static final int IP_ADDRESS = 0x87;

    private static final Map<List<String>, KeyStore.PrivateKeyEntry> ISSUED = new ConcurrentHashMap<>();
    private static final Map<List<Object>, byte[]> KEY_STORES = new ConcurrentHashMap<>();

    private Certificates() {}

    /** Returns the CA certificate. */
    public static X509Certificate authority() {
        return (X509Certificate) issue(List.of("localhost")).getCertificateChain()[1];
    }

    /**
     * Returns a key with its certificate for the given host names and IPv4 addresses, followed by the CA certificate.
     */
    public static KeyStore.PrivateKeyEntry issue(List<String> hosts) {
        return cached(ISSUED, hosts, () -> {
            KeyPair authority = keys(1);
            KeyPair own = keys(2);
            List<byte[]> names = new ArrayList<>();
            for (String host : hosts) {
                names.add(host.matches("[0-9.]+") ? Der.value(IP_ADDRESS, InetAddress.getByName(host).getAddress())
                        : Der.text(DNS_NAME, host));
            }
            return new KeyStore.PrivateKeyEntry(own.getPrivate(), new Certificate[] {
                sign(hosts.get(0), own, extension(ALTERNATIVE_NAMES, names.toArray(byte[][]::new)), authority),
                sign(AUTHORITY, authority, extension(BASIC_CONSTRAINTS, Der.value(Der.BOOLEAN, new byte[] {-1})),
                        authority)});
        });
    }

    /** Returns the result of {@link #issue} as a PKCS12 file. */
    public static byte[] keyStore(List<String> hosts, String password) {
        KeyStore.PrivateKeyEntry entry = issue(hosts);
        return cached(KEY_STORES, List.of(hosts, password), () -> {
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            storeOf(entry, "PKCS12", password.toCharArray()).store(file, password.toCharArray());
            return file.toByteArray();
        });
    }

    static KeyStore storeOf(KeyStore.PrivateKeyEntry entry, String type, char[] password)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setKeyEntry("server", entry.getPrivateKey(), password, entry.getCertificateChain());
        return store;
    }

    /** Computes a value once for all executions, so it must not draw from any execution's generator. */
    private static <K, V> V cached(Map<K, V> cache, K key, Callable<V> factory) {
        return Unsimulated.call(() -> cache.computeIfAbsent(key, missing -> {
            try {
                return factory.call();
            } catch (Exception e) {
                throw new IllegalStateException("cannot create a certificate", e);
            }
        }));
    }

    private static KeyPair keys(long seed) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"), new SeededRandom(seed));
        return generator.generateKeyPair();
    }

    private static byte[] extension(String id, byte[]... contents) {
        return Der.sequence(Der.objectId(id), Der.value(Der.OCTET_STRING, Der.sequence(contents)));
    }

    private static byte[] name(String commonName) {
        return Der.sequence(
                Der.value(Der.SET, Der.sequence(Der.objectId(COMMON_NAME), Der.text(Der.UTF8_STRING, commonName))));
    }

    private static Certificate sign(String subject, KeyPair own, byte[] extension, KeyPair authority)
            throws GeneralSecurityException {
        byte[] serialNumber = BigInteger.valueOf(Integer.toUnsignedLong(subject.hashCode()) + 1).toByteArray();
        byte[] contents = Der.sequence(Der.value(VERSION, Der.value(Der.INTEGER, new byte[] {2})),
                Der.value(Der.INTEGER, serialNumber), ECDSA_WITH_SHA256, name(AUTHORITY),
                Der.sequence(Der.text(Der.UTC_TIME, "500101000000Z"),
                        Der.text(Der.GENERALIZED_TIME, "99991231235959Z")),
                name(subject), own.getPublic().getEncoded(), Der.value(EXTENSIONS, Der.sequence(extension)));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(authority.getPrivate(), new SeededRandom(subject.hashCode()));
        signature.update(contents);
        byte[] signed =
                Der.sequence(contents, ECDSA_WITH_SHA256, Der.value(Der.BIT_STRING, new byte[1], signature.sign()));
        return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(signed));
    }

    private static final class SeededRandom extends SecureRandom {
        private final Rng rng;

        SeededRandom(long seed) {
            rng = new Rng(seed);
        }

        @Override
        public void nextBytes(byte[] bytes) {
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = (byte) rng.nextLong();
            }
        }
    }
}
