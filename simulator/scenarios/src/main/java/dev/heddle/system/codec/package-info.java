/** Converts client commands to and from editable text in schedules. */
package dev.heddle.system.codec;
