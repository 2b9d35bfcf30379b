package dev.heddle.loading;

import java.util.List;
import java.util.Map;

/**
 * The result of weaving and rewriting one class.
 *
 * @param name the dotted name
 * @param dependencies the internal names of the classes that were looked up to produce the result, including missing
 *     ones
 * @param fingerprint the {@linkplain Fingerprints fingerprint} that the dependencies had
 * @param bytes the bytes of the class, and of the classes generated for it by weaving, keyed by dotted name
 */
record WovenClass(String name, List<String> dependencies, long fingerprint, Map<String, byte[]> bytes) {}
