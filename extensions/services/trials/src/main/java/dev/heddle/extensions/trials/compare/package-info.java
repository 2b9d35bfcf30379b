/** The rules that compare the transcript of a script with those of its references, which are serial and fault-free. */
package dev.heddle.extensions.trials.compare;
