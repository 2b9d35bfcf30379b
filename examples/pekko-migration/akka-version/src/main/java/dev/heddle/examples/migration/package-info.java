/** A clustered service before its move from Akka to Pekko. */
package dev.heddle.examples.migration;
