/** The injection of a fault at a call. */
package dev.heddle.services.trials.fault;
