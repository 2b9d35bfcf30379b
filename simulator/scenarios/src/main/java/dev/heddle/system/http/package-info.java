/** HTTP/1.1 (RFC 9112) for the clients and services outside of the nodes. The nodes use their own libraries. */
package dev.heddle.system.http;
