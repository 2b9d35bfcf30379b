/** The debugger's commands. Their output goes to a {@link dev.heddle.debugger.command.Screen}. */
package dev.heddle.debugger.command;
