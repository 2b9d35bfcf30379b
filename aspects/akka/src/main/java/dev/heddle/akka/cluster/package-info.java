/** Support for Akka Cluster: the simulated transport, node views and invariants. */
package dev.heddle.akka.cluster;
