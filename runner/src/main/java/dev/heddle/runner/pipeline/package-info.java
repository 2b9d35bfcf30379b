/** The order of the five stages, and the run of a scenario through them. */
package dev.heddle.runner.pipeline;
