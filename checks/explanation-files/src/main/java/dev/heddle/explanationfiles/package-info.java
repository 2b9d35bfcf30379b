/** A helper for tests that compare explanations with checked-in files. */
package dev.heddle.explanationfiles;
