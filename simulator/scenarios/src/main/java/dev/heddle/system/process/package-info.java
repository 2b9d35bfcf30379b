/** Scenarios whose nodes are processes. */
package dev.heddle.system.process;
