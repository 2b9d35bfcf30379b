package dev.heddle.akka.persistence;

import akka.actor.ActorSystem;
import akka.persistence.SelectedSnapshot;
import akka.persistence.SnapshotMetadata;

/**
 * A snapshot in the database.
 *
 * @param replica the metadata of replicated event sourcing, or null
 */
record StoredSnapshot(SnapshotMetadata metadata, StoredObject replica, StoredObject state) {

    static StoredSnapshot of(ActorSystem system, SnapshotMetadata metadata, Object state) {
        StoredObject replica = StoredObject.HAS_METADATA ? StoredObject.optional(system, metadata.metadata()) : null;
        return new StoredSnapshot(metadata, replica, StoredObject.serialized(system, state));
    }

    SelectedSnapshot read(ActorSystem system) {
        return new SelectedSnapshot(
                replica == null ? metadata : metadata.withMetadata(replica.read(system)), state.read(system));
    }
}
