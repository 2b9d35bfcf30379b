/** The trials of a scenario that states a load: one without faults, and one for each fault that lasts a while. */
package dev.heddle.extensions.load.plan;
