/**
 * Finds a service's requests in its project, and drafts a request file from them. Start reading at
 * {@link dev.heddle.requests.RequestSearch}. Nothing in this module sends a request.
 */
package dev.heddle.requests;
