/** The part of a system under test that both kinds of scenario have in common. */
package dev.heddle.system.scenario;
