package dev.heddle.harness.world.disk;

/**
 * The remains of a record that was only partly written when its node crashed. A real store detects it by a checksum.
 *
 * <p>A store removes it with {@link NodeDisk#truncate} before it writes new records.
 */
public record TornRecord() {}
