/** Bytecode rewriting that makes the JDK and the code under test call the simulation. */
package dev.heddle.jvm.rewriting;
