/**
 * One execution. The {@link dev.heddle.harness.run.Coordinator} lets a {@link dev.heddle.harness.run.Strategy} choose a
 * step, applies it to the world, and checks the invariants of the {@link dev.heddle.harness.run.Target}. Search and
 * replay are strategies over this one loop.
 */
package dev.heddle.harness.run;
