/** A clustered service after its move from Akka to Pekko. */
package dev.heddle.examples.migration;
