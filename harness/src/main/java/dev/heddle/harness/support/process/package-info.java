/** The running of other programs, outside of any simulation. */
package dev.heddle.harness.support.process;
