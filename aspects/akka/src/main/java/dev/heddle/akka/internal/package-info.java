/** Access to Akka internals, for the adapter and the simulated plugins. */
package dev.heddle.akka.internal;
