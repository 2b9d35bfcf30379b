/** The texts of messages and timers in schedules. */
package dev.heddle.akka.text;
