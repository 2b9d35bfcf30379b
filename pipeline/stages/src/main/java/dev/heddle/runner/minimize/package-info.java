/** Stage 3, minimize: shortens the schedule of a failure. */
package dev.heddle.runner.minimize;
