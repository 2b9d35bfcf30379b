/** A helper for tests that compare stories with checked-in files. */
package dev.heddle.storyfiles;
