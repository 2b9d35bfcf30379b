/** The ready-made workloads. Like a user's own, they use only the public {@link dev.heddle.api.WorkloadDefinition}. */
package dev.heddle.system.workload.definitions;
