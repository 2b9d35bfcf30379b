/** The files and directories that a run writes, and the wording of I/O errors. */
package dev.heddle.harness.support.file;
