/** The classification of code by its name: the application, libraries, and their special cases. */
package dev.heddle.harness.support.library;
