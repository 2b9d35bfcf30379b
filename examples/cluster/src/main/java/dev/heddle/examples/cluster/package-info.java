/** A cluster that sells seats and runs a singleton job, with two common mistakes. */
package dev.heddle.examples.cluster;
