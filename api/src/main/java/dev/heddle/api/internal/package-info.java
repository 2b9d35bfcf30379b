/** The implementation of the API. Users must not depend on it: it may change in any release. */
package dev.heddle.api.internal;
