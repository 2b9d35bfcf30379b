/** Explains an execution in words: what each event did, and where the execution went wrong. */
package dev.heddle.report.explanation;
