/** A heartbeat failure detector. */
package dev.heddle.examples.detector;
