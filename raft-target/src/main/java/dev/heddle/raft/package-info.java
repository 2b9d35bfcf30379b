/**
 * The Raft consensus algorithm as an Akka library, based on "In Search of an Understandable Consensus Algorithm"
 * (Ongaro and Ousterhout, extended version; sections are cited as §5.2) and Ongaro's thesis "Consensus: Bridging Theory
 * and Practice" (cited as thesis §6.4).
 *
 * <p>{@link dev.heddle.raft.Raft} is the algorithm: a pure function from a state, an input and the time to the next
 * state and its effects. {@link dev.heddle.raft.actor.RaftActor} persists the state, sends messages, sets timers,
 * applies entries and replies to clients. The algorithm's decisions are the methods of {@link dev.heddle.raft.Rules};
 * {@link dev.heddle.raft.config.Bug} lists the seeded bugs. Features beyond Figure 2 are enabled through {@link
 * dev.heddle.raft.config.RaftFeatures}.
 */
package dev.heddle.raft;
