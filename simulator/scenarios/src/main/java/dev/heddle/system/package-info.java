/**
 * Scenarios as engine targets. Nothing here depends on an actor library: Akka and Pekko are
 * {@linkplain dev.heddle.system.Plugin plug-ins}.
 */
package dev.heddle.system;
