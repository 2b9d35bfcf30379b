/** The settings of a search that a test starts with {@code Heddle.fuzz}. */
package dev.heddle.api.fuzz;
