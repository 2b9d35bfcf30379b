/** Actor systems that run in processes, for both scenarios and existing tests. */
package dev.heddle.akka.process;
