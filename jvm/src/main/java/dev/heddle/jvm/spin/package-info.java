/** The detection of loops that only wait. */
package dev.heddle.jvm.spin;
