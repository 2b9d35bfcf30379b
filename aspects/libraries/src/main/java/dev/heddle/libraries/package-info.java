/** The state that Scala, Typesafe Config and SLF4J keep for the whole JVM, as each process sees it. */
package dev.heddle.libraries;
