/**
 * The code behind the advice for Testcontainers. It links against versions 1 and 2. It is not rewritten, so it must not
 * read the library's static fields, of which each process has its own.
 */
package dev.heddle.libraries.testcontainers;
