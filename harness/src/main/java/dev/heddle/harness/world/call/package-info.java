/** The calls that an application makes to services, to other nodes and to its disk, as the sweep sees them. */
package dev.heddle.harness.world.call;
