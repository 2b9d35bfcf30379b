/** The injection of a fault at a call. */
package dev.heddle.extensions.trials.fault;
