/**
 * The determinism check: runs the same executions twice under different conditions and compares the traces. {@link
 * dev.heddle.harness.search.determinism.TraceComparison} reports the first difference.
 */
package dev.heddle.harness.search.determinism;
