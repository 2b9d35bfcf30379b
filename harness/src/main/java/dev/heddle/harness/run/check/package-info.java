/**
 * The checks of an execution that has ended, which compare it with further executions. Start reading at
 * {@link dev.heddle.harness.run.check.Checker}.
 */
package dev.heddle.harness.run.check;
