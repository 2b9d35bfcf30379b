/** The share of requests that get a successful reply in time, for the judge of a load and for explanations. */
package dev.heddle.harness.run.load;
