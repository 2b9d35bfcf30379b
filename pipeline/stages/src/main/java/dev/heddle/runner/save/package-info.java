/** Stage 5, save: the files of a run, the results of shards, the summary, and the accepted failures. */
package dev.heddle.runner.save;
