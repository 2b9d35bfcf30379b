/**
 * Published algorithms that choose which thread, actor or channel runs next. They do not depend on the simulation.
 *
 * <p>To add one, implement {@link dev.heddle.harness.search.interleaving.Scheduler} and list it in
 * {@link dev.heddle.harness.search.interleaving.Turn}.
 */
package dev.heddle.harness.search.interleaving;
