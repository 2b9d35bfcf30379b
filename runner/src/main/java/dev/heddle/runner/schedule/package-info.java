/** Schedule files, and the folders that keep them. */
package dev.heddle.runner.schedule;
