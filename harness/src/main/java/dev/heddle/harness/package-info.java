/**
 * The engine. Each of its packages depends only on those below it in this list.
 *
 * <ul>
 * <li>{@code search} chooses what to try, in many executions.
 * <li>{@code run} runs or replays one execution.
 * <li>{@code inject} defines commands and faults.
 * <li>{@code world} holds the nodes, their pending messages and timers, their disks, and the time.
 * <li>{@code invariant} defines what is checked.
 * <li>{@code schedule} defines events, and their file format.
 * <li>{@code support} has utilities.
 * </ul>
 */
package dev.heddle.harness;
