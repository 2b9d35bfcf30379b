/** The extension for services: the sweep over the calls of requests, and the comparisons with serial runs. */
package dev.heddle.extensions.trials;
