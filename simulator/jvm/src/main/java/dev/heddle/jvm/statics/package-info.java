/** The state that the threads of a JVM share: static fields, system properties, identity hashes and random bits. */
package dev.heddle.jvm.statics;
