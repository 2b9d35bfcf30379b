/** A heartbeat failure detector, with measurements of its wrong suspicions and its detection time. */
package dev.heddle.examples.detector;
