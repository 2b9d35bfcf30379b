/**
 * The JUnit 5 extension. A test method with {@link dev.heddle.junit.HeddleTest} replays a corpus of schedules and
 * fuzzes a scenario. No agent is needed, as a class loader weaves the scenario.
 */
package dev.heddle.junit;
