/** Akka's scheduler, in simulated time. */
package dev.heddle.akka.timer;
