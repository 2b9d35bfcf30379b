/**
 * Converters from YAML and OpenAPI to JSON. The command line loads them in a separate class loader, so they implement
 * only interfaces of the JDK.
 */
package dev.heddle.documents;
