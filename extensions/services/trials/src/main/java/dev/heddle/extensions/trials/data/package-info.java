/** The data that requests leave behind, as facts: rows, events, and the calls that partners have received. */
package dev.heddle.extensions.trials.data;
