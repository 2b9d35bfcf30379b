/** The versions of results and checkpoints, and the migrations by which the files of earlier releases are read. */
package dev.heddle.runner.stored;
