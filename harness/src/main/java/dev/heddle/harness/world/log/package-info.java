/** The lines that the application logs and prints. */
package dev.heddle.harness.world.log;
