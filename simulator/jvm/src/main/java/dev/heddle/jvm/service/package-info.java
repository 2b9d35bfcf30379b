/** Servers that Heddle itself runs in a simulated process. */
package dev.heddle.jvm.service;
