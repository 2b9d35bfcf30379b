/**
 * The systematic part of the search, which makes each distinct call fail once in each way. Start reading at
 * {@link dev.heddle.harness.sweep.Sweep}.
 */
package dev.heddle.harness.sweep;
