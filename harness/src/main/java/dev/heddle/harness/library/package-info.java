/** The special cases for libraries, in one table. */
package dev.heddle.harness.library;
