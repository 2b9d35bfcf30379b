/** Reflective and guarded access to the application's code. */
package dev.heddle.system.reflection;
