/** Ready-made simulated services, to pass to {@code Scenario.uses}. */
package dev.heddle.api.service;
