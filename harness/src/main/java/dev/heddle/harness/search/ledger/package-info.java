/**
 * The record of a search's planned trials, from which its obligations, its progress and its matrix follow. Start
 * reading at {@link dev.heddle.harness.search.ledger.Ledger}.
 */
package dev.heddle.harness.search.ledger;
