package io.yike.drills.history;

import io.yike.cli.invariants.InvariantCheck.Invariant;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/// The period that a point-in-time restore discards on purpose, and the payments that this affects.
///
/// @param target the time to which the databases were restored
/// @param resumed when the clients began again
/// @param payments the references of the payments that the restore's report leaves to the operator
public record Rewind(Instant target, Instant resumed, Set<String> payments) {

    static final Rewind NONE = new Rewind(Instant.MAX, Instant.MAX, Set.of());

    /// Passes on the history without the lost period.
    Consumer<Entry> filter(Consumer<Entry> next) {
        var lostRequests = new HashSet<Long>();
        return entry -> {
            if (entry.at().isAfter(target) && entry.at().isBefore(resumed)) {
                if (entry instanceof Entry.Sent sent) {
                    lostRequests.add(sent.request());
                }
            } else if (!(entry instanceof Entry.Answered answered && lostRequests.contains(answered.request()))) {
                next.accept(entry);
            }
        };
    }

    /// Drops the violations in which a provider disagrees about one of the listed payments, because providers are
    /// not restored. All other violations remain.
    Invariant excuse(Invariant invariant) {
        if (!invariant.statement().matches(".*\\b(provider|wallet)\\b.*")) {
            return invariant;
        }
        return invariant.without(violation -> payments.stream().anyMatch(violation::contains));
    }
}
