/**
 * The outcome of requests as plain data, and the rules by which two outcomes are equal. See Line-Up (Burckhardt et al.,
 * PLDI 2010): what a system does serially is the specification of what it may do otherwise.
 */
package dev.heddle.extensions.trials.outcome;
