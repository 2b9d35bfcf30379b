/** The certificates of simulated hosts, and TLS for the servers that Heddle itself runs. */
package dev.heddle.jvm.tls;
