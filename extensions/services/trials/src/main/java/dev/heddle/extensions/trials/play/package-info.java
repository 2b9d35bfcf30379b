/** The execution of scripts: their requests, holds and faults, and the transcript of what happened. */
package dev.heddle.extensions.trials.play;
