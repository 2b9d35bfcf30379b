/** Rewrites the bytecode of the JDK and of the code under test, so that it calls the simulation. */
package dev.heddle.jvm.rewriting;
