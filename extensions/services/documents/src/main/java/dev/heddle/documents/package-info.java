/**
 * Readers of YAML and Swagger 2. The command line loads them in a separate class loader, so they implement, return and
 * throw only types of the JDK.
 */
package dev.heddle.documents;
