/** Reads JSON, YAML and OpenAPI documents. */
package dev.heddle.cli.init.document;
