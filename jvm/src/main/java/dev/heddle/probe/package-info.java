/** An agent for the test JVM of a build tool, which learns the tool's tests and settings without running a test. */
package dev.heddle.probe;
