/** Access to internals of Akka, for the adapter and the simulated plugins. */
package dev.heddle.akka.internal;
