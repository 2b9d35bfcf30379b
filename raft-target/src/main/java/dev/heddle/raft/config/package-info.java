/** The optional features, the timers and the seeded bugs. */
package dev.heddle.raft.config;
