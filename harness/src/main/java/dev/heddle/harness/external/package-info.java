/** Events from outside the system under test that are not faults: node startups, commands and the ends of phases. */
package dev.heddle.harness.external;
