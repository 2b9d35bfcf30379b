/** Plain-English explanations of an execution: what each event did, and where the execution went wrong. */
package dev.heddle.report.explanation;
