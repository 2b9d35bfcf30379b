/** The machine that runs a node: its process, its deployed version and its network stack. */
package dev.heddle.harness.world.host;
