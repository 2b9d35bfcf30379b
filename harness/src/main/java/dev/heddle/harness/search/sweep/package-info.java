/**
 * The systematic part of the search, which makes each distinct call fail once in each way. Start reading at
 * {@link dev.heddle.harness.search.sweep.Sweep}.
 */
package dev.heddle.harness.search.sweep;
