/** The request that every way in builds: the command line, Maven, Gradle, sbt and JUnit. */
package dev.heddle.runner.request;
