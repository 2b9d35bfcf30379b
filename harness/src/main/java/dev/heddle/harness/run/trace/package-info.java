/** The record of everything that each step of an execution did, as data and as text. */
package dev.heddle.harness.run.trace;
