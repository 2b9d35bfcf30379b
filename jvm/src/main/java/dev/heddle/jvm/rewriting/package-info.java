/** The rewriting of the JDK and of the code under test, so that their bytecode calls the simulation. */
package dev.heddle.jvm.rewriting;
