/**
 * The JUnit 5 extension. A test method annotated with {@link dev.heddle.junit.HeddleTest} replays regression schedules
 * and fuzzes a scenario. No agent is needed, as a class loader weaves the scenario.
 */
package dev.heddle.junit;
