/** Reads JSON, YAML and OpenAPI documents. */
package dev.heddle.requests.document;
