/** A sample scenario for the class loading tests. */
package dev.heddle.sample;
