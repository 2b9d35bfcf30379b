/**
 * The links to test frameworks. The loader of the tests defines these classes, so that they use the user's own versions
 * of the frameworks.
 */
package dev.heddle.frameworks;
