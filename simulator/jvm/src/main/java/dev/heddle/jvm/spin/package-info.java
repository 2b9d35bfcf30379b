/** Detection of busy-wait loops. */
package dev.heddle.jvm.spin;
