/** The determinism check, which records the same executions in several JVMs and compares the recordings. */
package dev.heddle.runner.audit;
