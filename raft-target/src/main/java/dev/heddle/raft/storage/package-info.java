/** The persistent state of a server, as a journal of records. */
package dev.heddle.raft.storage;
