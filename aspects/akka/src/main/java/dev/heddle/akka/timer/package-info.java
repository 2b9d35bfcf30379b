/** Akka's scheduler, in virtual time. */
package dev.heddle.akka.timer;
