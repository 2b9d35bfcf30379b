/** Scenarios that test the modules of Pekko against the guarantees in its documentation. */
package dev.heddle.examples.guarantees;
