/** The actor that runs the algorithm and performs its effects. */
package dev.heddle.raft.actor;
