/** The settings of a search that a test starts with {@code Heddle.fuzz}. */
@NullMarked
package dev.heddle.api.fuzz;

import org.jspecify.annotations.NullMarked;
