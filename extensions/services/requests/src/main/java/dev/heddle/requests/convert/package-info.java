/** Converts request files, Postman collections and OpenAPI documents to drafts. */
package dev.heddle.requests.convert;
