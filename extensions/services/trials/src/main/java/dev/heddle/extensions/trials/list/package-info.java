/** The client that sends a scenario's list of requests: those of a request file, or commands to actors. */
package dev.heddle.extensions.trials.list;
