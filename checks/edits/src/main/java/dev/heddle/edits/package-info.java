/** Harmless edits of Java programs, and a count of the saved schedules that survive them. */
package dev.heddle.edits;
