/** The execution of scripts: their requests, holds and faults, and the transcript of what happened. */
package dev.heddle.services.trials.play;
