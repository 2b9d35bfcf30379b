package dev.heddle.cases;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.heddle.api.HttpReply;
import dev.heddle.api.http.HttpService;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;

/** A fake OpenID Connect issuer. It signs a token for the user whose name is posted to {@code /token}. */
final class TokenIssuer {

    private static final int LIFETIME_SECONDS = 300;

    private TokenIssuer() {}

    static HttpService<?> at(String url) {
        return at(url, fixedKey());
    }

    static HttpService<?> at(String url, KeyPair key) {
        return HttpService.of(url, request -> switch (request.path()) {
            case "/token" -> new HttpReply(200, "{\"access_token\": \"" + token(url, request.body(), key) + "\"}");
            case "/jwks" -> new HttpReply(200, keySet((RSAPublicKey) key.getPublic()));
            default -> new HttpReply(200, "{\"issuer\": \"" + url + "\", \"jwks_uri\": \"" + url + "/jwks\"}");
        });
    }

    /** Returns the same key each time, because a replay must get the same tokens. */
    static KeyPair fixedKey() {
        try {
            SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
            random.setSeed(1);
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048, random);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String token(String issuer, String user, KeyPair key) {
        long expiry = Instant.now().getEpochSecond() + LIFETIME_SECONDS;
        String claims = "{\"iss\": \"" + issuer + "\", \"sub\": \"" + user.strip() + "\", \"exp\": " + expiry + "}";
        String signed = encode("{\"alg\": \"RS256\"}".getBytes(UTF_8)) + "." + encode(claims.getBytes(UTF_8));
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(key.getPrivate());
            signature.update(signed.getBytes(UTF_8));
            return signed + "." + encode(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String keySet(RSAPublicKey key) {
        byte[] withSign = key.getModulus().toByteArray();
        String modulus = encode(Arrays.copyOfRange(withSign, 1, withSign.length));
        return "{\"keys\": [{\"kty\": \"RSA\", \"alg\": \"RS256\", \"e\": \"AQAB\", \"n\": \"" + modulus + "\"}]}";
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
