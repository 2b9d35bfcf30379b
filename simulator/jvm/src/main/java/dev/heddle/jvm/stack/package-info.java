/** Stacks: the frames that belong to the application, and the stack as it would be without Heddle. */
package dev.heddle.jvm.stack;
