package dev.heddle.akka.persistence;

import akka.persistence.PersistentRepr;

/** @param envelope the event's metadata, without its payload */
record StoredEvent(PersistentRepr envelope, StoredObject payload) {}
