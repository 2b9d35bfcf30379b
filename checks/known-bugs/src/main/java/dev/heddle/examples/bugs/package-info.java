/** Known bugs in released versions of Akka, each with a small scenario that triggers it. */
package dev.heddle.examples.bugs;
