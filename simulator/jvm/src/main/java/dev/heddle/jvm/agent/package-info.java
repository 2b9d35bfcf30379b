/** The agent that rewrites the JDK, so that it calls the simulated JVM. */
package dev.heddle.jvm.agent;
