/**
 * Test framework adapters. The test class loader defines these classes, so that they use the user's own versions
 * of the frameworks.
 */
package dev.heddle.frameworks;
