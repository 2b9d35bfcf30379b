package dev.heddle.harness.search.ledger;

import dev.heddle.harness.invariant.Leniency;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The record of the trials that a search has planned and run. Ledgers are immutable, and their sum does not depend on
 * the order, so workers and shards can add theirs up.
 *
 * @param leniencies the cases in which comparisons with serial runs have accepted a difference, or not looked for one
 */
public record Ledger(SortedMap<Claim, LedgerEntry> entries, Set<Leniency> leniencies) {
    public static final Ledger EMPTY = of(Map.of());

    public Ledger {
        entries = Collections.unmodifiableSortedMap(entries);
        leniencies = Collections.unmodifiableSet(new TreeSet<>(leniencies));
    }

    public static Ledger of(Map<? extends Claim, LedgerEntry> entries) {
        return new Ledger(new TreeMap<>(entries), Set.of());
    }

    public static Ledger of(Claim claim, LedgerEntry entry) {
        return of(Map.of(claim, entry));
    }

    public static Ledger of(Claim claim, TrialStatus status) {
        return of(claim, LedgerEntry.of(status, ""));
    }

    public static Ledger ofLeniencies(Collection<Leniency> leniencies) {
        return new Ledger(new TreeMap<>(), Set.copyOf(leniencies));
    }

    public static Ledger sum(Collection<Ledger> ledgers) {
        SortedMap<Claim, LedgerEntry> entries = new TreeMap<>();
        Set<Leniency> leniencies = new TreeSet<>();
        for (Ledger ledger : ledgers) {
            if (entries.isEmpty()) {
                // This takes no comparisons, and the first ledger is mostly the large one.
                entries.putAll(ledger.entries);
            } else {
                ledger.entries.forEach((claim, entry) -> entries.merge(claim, entry, LedgerEntry::plus));
            }
            leniencies.addAll(ledger.leniencies);
        }
        return new Ledger(entries, leniencies);
    }

    public Ledger plus(Ledger other) {
        return other.equals(EMPTY) ? this : sum(List.of(this, other));
    }

    /** Returns the entry of a claim. One that is not even planned counts as not tried. */
    public LedgerEntry entry(Claim claim) {
        return entries.getOrDefault(claim, LedgerEntry.NOT_TRIED);
    }

    public boolean isDecided(Claim claim) {
        return entry(claim).status().isDecided();
    }

    /** Returns the claims of a type, in their order. */
    public <C extends Claim> Stream<C> claims(Class<C> type) {
        return entries.keySet().stream().filter(type::isInstance).map(type::cast);
    }

    /** Returns the claims of a type for which a search waits, in their order. */
    public <C extends Claim> Stream<C> required(Class<C> type) {
        return entries.entrySet().stream().filter(entry -> entry.getValue().isRequired()).map(Map.Entry::getKey)
                .filter(type::isInstance).map(type::cast);
    }

    /** Returns the subjects of the leniencies, for each rule that has any. */
    public SortedMap<Leniency.Rule, List<String>> lenienciesByRule() {
        return leniencies.stream().collect(Collectors.groupingBy(
                Leniency::rule, TreeMap::new, Collectors.mapping(Leniency::subject, Collectors.toList())));
    }

    /** Returns a phrase for each effect of a listed request that no comparison could see. */
    public List<String> uncompared() {
        return claims(Claim.EffectVisible.class).flatMap(claim -> entry(claim).obstacle()
                .map(reason -> "the effect of " + claim.subject() + ", which " + reason).stream()).toList();
    }

    /** Returns the cells of all planners, in order. Each planner has rows of its own, as it has its own checks. */
    public List<Matrix.Cell> cells() {
        List<Matrix.Cell> cells = new ArrayList<>();
        entries.forEach((claim, entry) -> {
            if (claim instanceof Claim.CallFails cell) {
                cells.add(new Matrix.Cell(cell, entry));
            }
        });
        return cells;
    }

    /** Returns the cells for display, with one row for each call. */
    public Matrix matrix() {
        return Matrix.of(cells());
    }
}
