package dev.heddle.loading;

import java.util.List;
import java.util.Map;

/**
 * The result of weaving and rewriting one class.
 *
 * @param name the name with dots
 * @param dependencies the classes that were looked up to produce the result, including missing ones, with slashes
 * @param fingerprint the {@linkplain Fingerprints fingerprint} that the dependencies had
 * @param bytes the bytes of the class, and of the classes that weaving has generated for it, by their names with dots
 */
record WovenClass(String name, List<String> dependencies, long fingerprint, Map<String, byte[]> bytes) {}
