/** Cluster members, their settings and their data. */
package dev.heddle.akka.cluster;
