/** The masking of passwords and other secrets in everything that Heddle shows or saves. */
package dev.heddle.harness.support.secret;
