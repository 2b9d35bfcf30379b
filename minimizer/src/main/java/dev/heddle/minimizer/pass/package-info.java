/** The minimizer's passes, one class each, listed in {@link dev.heddle.minimizer.pass.Passes}. */
package dev.heddle.minimizer.pass;
