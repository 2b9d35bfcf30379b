/** An agent for a build tool's test JVM that discovers the tool's tests and settings without running a test. */
package dev.heddle.probe;
