/** Schedule files, and the directories that hold them. */
package dev.heddle.runner.schedule;
