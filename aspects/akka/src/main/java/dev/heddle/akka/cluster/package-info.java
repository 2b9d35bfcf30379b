/** Support for Akka Cluster: the simulated transport, its settings and the list of members. */
package dev.heddle.akka.cluster;
