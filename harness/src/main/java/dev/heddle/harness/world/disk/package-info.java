/** The simulated durable storage of the nodes under test. */
package dev.heddle.harness.world.disk;
