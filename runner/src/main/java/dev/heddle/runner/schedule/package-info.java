/** Schedule files, and the directories that keep them. */
package dev.heddle.runner.schedule;
