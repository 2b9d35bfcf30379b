package dev.heddle.jvm.machine;

import dev.heddle.harness.invariant.coverage.NetworkBehavior.Protocol;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.tls.Certificates;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * The JDK's static TLS state for each process of a scenario. Every trust store also contains the certificate
 * authority from {@link Certificates}. The default store has no other authority, because no real server can be reached.
 */
public final class TlsCalls {
    private static final String KEY_STORE = "javax.net.ssl.keyStore";
    private static final String TRUST_STORE = "javax.net.ssl.trustStore";

    private TlsCalls() {}

    public static boolean isInScenario() {
        Carrier carrier = Carrier.current();
        return carrier != null && !carrier.runsSharedInitializer() && SimulatedProcess.current().hasPeers();
    }

    @Intercept.Body(value = "sun.security.validator.TrustStoreUtil.getTrustedCerts", when = "isInScenario")
    public static Set<X509Certificate> trustedIn(KeyStore store) throws GeneralSecurityException {
        Set<X509Certificate> trusted = new LinkedHashSet<>(Set.of(Certificates.authority()));
        if (store == null) {
            return trusted;
        }
        for (String alias : Collections.list(store.aliases())) {
            if (store.getCertificate(alias) instanceof X509Certificate certificate) {
                trusted.add(certificate);
            }
        }
        return trusted;
    }

    @Intercept.Body(value = "sun.security.ssl.TrustStoreManager.getTrustedCerts", when = "isInScenario")
    public static Set<X509Certificate> trustedByDefault() throws GeneralSecurityException, IOException {
        String file = System.getProperty(TRUST_STORE);
        return trustedIn(file != null && Files.isRegularFile(Path.of(file)) ? load(TRUST_STORE) : null);
    }

    public static boolean lacksDefaultContext() {
        return isInScenario() && SettingCalls.field(null, "javax/net/ssl/SSLContext.defaultContext") == null;
    }

    /** Creates the default context from the process's own properties. The JDK reads these only once. */
    @Intercept.Body(value = "javax.net.ssl.SSLContext.getDefault", when = "lacksDefaultContext")
    public static SSLContext defaultContext() throws NoSuchAlgorithmException {
        try {
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(System.getProperty(KEY_STORE, "").isEmpty() ? null : load(KEY_STORE), password(KEY_STORE));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            SSLContext.setDefault(context);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new NoSuchAlgorithmException("cannot create the default SSLContext", e);
        }
    }

    private static KeyStore load(String property) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(System.getProperty(property + "Type", KeyStore.getDefaultType()));
        try (InputStream file = new FileInputStream(System.getProperty(property))) {
            store.load(file, password(property));
        }
        return store;
    }

    private static char[] password(String property) {
        String password = System.getProperty(property + "Password", "");
        return password.isEmpty() ? null : password.toCharArray();
    }

    /** Returns the process's own cache. With a shared cache, only the first execution would draw random numbers. */
    @Intercept.Read("sun.security.rsa.RSACore.blindingCache")
    public static Object blindingCache(Object real) {
        return SettingCalls.own("RSA blinding", real, HashMap::new);
    }

    /** Records the JDK version, because the handshake bytes differ between major versions. */
    @Intercept.BeforeBody("sun.security.ssl.TransportContext.kickstart")
    public static void beforeHandshake() {
        SimulatedProcess process = SimulatedProcess.current();
        if (process != null) {
            process.jvm().port().dependsOn("jdk", Runtime.version().feature());
            process.jvm().port().remark(Protocol.TLS.remark());
        }
    }
}
