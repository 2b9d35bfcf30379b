/**
 * Request files ({@code .http}), in the syntax of IntelliJ's HTTP client and VS Code's REST Client. This package parses
 * them and fills in their variables. It sends nothing, runs no script, and reads no clock.
 */
package dev.heddle.requests.httpfile;
