/** The code behind the advice for Testcontainers. It links against versions 1 and 2. */
package dev.heddle.libraries.testcontainers;
