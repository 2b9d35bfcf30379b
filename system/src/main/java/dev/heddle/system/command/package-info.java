/** The commands that a scenario's clients send, and the replies that they get. */
package dev.heddle.system.command;
