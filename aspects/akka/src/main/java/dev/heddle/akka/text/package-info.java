/** The text form of messages and timers in schedules. */
package dev.heddle.akka.text;
