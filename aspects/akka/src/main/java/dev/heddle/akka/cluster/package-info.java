/** The members of a cluster, and the settings and data that they keep. */
package dev.heddle.akka.cluster;
