/** Ready-made simulated services, to pass to {@code Scenario.uses}. */
@NullMarked
package dev.heddle.api.service;

import org.jspecify.annotations.NullMarked;
