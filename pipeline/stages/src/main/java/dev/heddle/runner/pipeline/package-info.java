/** The pipeline that runs a scenario through the five stages in order. */
package dev.heddle.runner.pipeline;
