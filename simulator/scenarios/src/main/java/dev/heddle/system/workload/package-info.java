/**
 * The ready-made workloads: their commands, the history of their operations, and their checks. Each value is stored
 * only once, so a read shows which writes it has seen, and no check has to search (Kingsbury and Alvaro, VLDB 2020).
 */
package dev.heddle.system.workload;
