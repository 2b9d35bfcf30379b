/** Tests that the files which users have stored open in this release, and that damaged ones get a message. */
package dev.heddle.cli.stored;
