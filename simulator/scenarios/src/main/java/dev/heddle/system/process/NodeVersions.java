package dev.heddle.system.process;

import dev.heddle.harness.world.host.AppVersion;

/**
 * The classpaths of one node.
 *
 * @param old the version before the upgrade, or null if the node has only one
 */
public record NodeVersions(Installation current, Installation old) {
    Installation of(AppVersion version) {
        return version == AppVersion.OLD ? old : current;
    }
}
