package dev.heddle.libraries;

import dev.heddle.jvm.thread.Carrier;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * A cache of password hashes. They are slow on purpose, and a search repeats the same logins so often that it would
 * spend most of its time on them.
 */
public final class PasswordHashes {
    private static final int MAX_ENTRIES = 10_000;
    private static final Map<String, byte[]> KNOWN = new ConcurrentHashMap<>();

    private PasswordHashes() {}

    /**
     * Returns a hash, and computes it on first use. An execution cannot tell whether it was known.
     *
     * @param inputs all that the hash depends on: the password, the salt and the parameters
     */
    public static byte[] of(Object[] inputs, Supplier<byte[]> compute) {
        return Carrier.withoutEffect(() -> {
            String key = Arrays.deepToString(inputs);
            byte[] hash = KNOWN.get(key);
            if (hash == null) {
                hash = compute.get();
                if (KNOWN.size() >= MAX_ENTRIES) {
                    KNOWN.clear();
                }
                KNOWN.put(key, hash);
            }
            return hash.clone();
        });
    }
}
