/** The commands that a scenario's clients send, and the replies that they receive. */
package dev.heddle.system.command;
