/** OpenDaylight's Raft under test: a replicated map on three servers. */
package dev.heddle.examples.opendaylight;
