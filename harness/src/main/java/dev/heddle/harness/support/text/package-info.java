/** Objects, quantities and durations as text that is the same in every run. */
package dev.heddle.harness.support.text;
