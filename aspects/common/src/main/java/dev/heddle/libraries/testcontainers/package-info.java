/** The code behind the advice for Testcontainers. It links to versions 1 and 2. */
package dev.heddle.libraries.testcontainers;
