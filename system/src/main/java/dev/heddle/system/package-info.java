/**
 * Scenarios and existing tests as targets of the engine. Nothing here knows an actor library: Akka and Pekko are
 * {@linkplain dev.heddle.system.Plugin plug-ins}.
 */
package dev.heddle.system;
