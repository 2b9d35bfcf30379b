/** The checks of a service's health, which need no property: server errors, and exceptions that keep recurring. */
package dev.heddle.harness.run.health;
