/** The schedule events that refer to steps: deliveries, their times, and deviations from their order. */
package dev.heddle.harness.schedule.event;
