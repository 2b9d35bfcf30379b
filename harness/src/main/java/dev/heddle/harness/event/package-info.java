/** The events of a schedule that name steps: deliveries, their times, and deviations from their order. */
package dev.heddle.harness.event;
