package io.yike.city.imports;

import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.city.imports.Corrections.Correction;
import io.yike.city.imports.OutletImports.ImportLine;
import io.yike.city.imports.OutletImports.OutletImport;
import io.yike.city.imports.OutletImports.Verdict;
import io.yike.city.outlets.Evidence;
import io.yike.city.outlets.Outlets;
import io.yike.city.outlets.Sources;
import io.yike.city.outlets.Sources.Source;
import io.yike.city.register.Entry;
import io.yike.city.register.Line;
import io.yike.city.register.Match;
import io.yike.city.register.OutletMatcher;
import io.yike.city.register.Register;
import io.yike.city.rules.Rulebooks;
import io.yike.city.rules.Rules;
import io.yike.kit.id.Ids;
import io.yike.memory.MemoryBudget;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/// Imports a register of outlets. Each line creates an outlet, is merged into a known one, waits for review, or is
/// refused with a reason. Importing the same line again changes nothing.
@Service
@Transactional
class ImportOutlets {

    /// The margin in degrees around the file's outlets, within which known outlets are loaded for matching.
    private static final double MARGIN_DEGREES = 0.003;

    /// The memory of a line with its new outlet, and of a known outlet's entry in the matcher.
    private static final int LINE_BYTES = 1_200;

    private static final int KNOWN_ENTRY_BYTES = 600;

    private final OutletImports imports;
    private final Outlets outlets;
    private final Sources sources;
    private final Rulebooks rulebooks;
    private final JsonMapper json;
    private final Ids ids;
    private final Clock clock;

    ImportOutlets(
            OutletImports imports,
            Outlets outlets,
            Sources sources,
            Rulebooks rulebooks,
            JsonMapper json,
            Ids ids,
            Clock clock) {
        this.imports = imports;
        this.outlets = outlets;
        this.sources = sources;
        this.rulebooks = rulebooks;
        this.json = json;
        this.ids = ids;
        this.clock = clock;
    }

    /// An import with the outcome of each line.
    record Imported(OutletImport summary, List<ImportLine> lines) {}

    /// Imports the lines. Ambiguous lines are retried while other lines add information, so the order of lines does not
    /// matter.
    ///
    /// @param trial a dry run, which stores nothing
    Imported importRegister(Register register, @Nullable String name, boolean trial) {
        MemoryBudget.hold((long) LINE_BYTES * register.lines().size());
        imports.prepareLargeImport();
        ImportRun run = new ImportRun(register.lines(), trial);
        List<Line> pendingLines = register.lines();
        int pendingBefore;
        do {
            pendingBefore = pendingLines.size();
            pendingLines =
                    pendingLines.stream().filter(line -> !run.process(line)).toList();
        } while (pendingLines.size() < pendingBefore);
        Set<Entry> refused = pendingLines.isEmpty() ? Set.of() : imports.listRefused();
        pendingLines.forEach(line -> run.holdOrRefuse(line, refused.contains(line.entry())));
        if (!trial) {
            run.batch.save();
            outlets.renew(
                    run.relistedOutletIds,
                    Evidence.of(Evidence.Kind.REGISTERED, run.now, run.rules.liveness()),
                    run.rules.liveness());
        }
        OutletImport outletImport = new OutletImport(
                ids.next(),
                name,
                trial,
                count(run.lines, Verdict.TAKEN),
                count(run.lines, Verdict.REVIEW),
                count(run.lines, Verdict.REFUSED),
                run.addedCount,
                run.mergedCount,
                run.movedCount,
                run.unchangedCount,
                register.ignored(),
                run.now);
        if (!trial) {
            imports.add(outletImport, run.lines);
        }
        return new Imported(outletImport, run.lines);
    }

    /// The state and the counters of one running import.
    private final class ImportRun {

        private final Instant now = clock.instant();
        private final Rules rules = rulebooks.rules();
        private final List<ImportLine> lines = new ArrayList<>();
        private final OutletMatcher<UUID> matcher;
        private final Map<String, UUID> outletsByKey;
        private final Corrections corrections;
        private final boolean trial;
        private final ImportBatch batch;

        /// The outlets whose lines are unchanged since an earlier import.
        private final Set<UUID> relistedOutletIds = new HashSet<>();

        private int addedCount;
        private int mergedCount;
        private int movedCount;
        private int unchangedCount;

        ImportRun(List<Line> all, boolean trial) {
            this.matcher = matcherFor(all.stream().map(Line::entry).toList());
            this.batch = newBatch(rules, now);
            this.outletsByKey = sources.find(
                    Source.REGISTER,
                    all.stream().map(line -> batch.key(line.entry())).toList());
            Set<String> names = all.stream().map(line -> line.entry().name()).collect(Collectors.toSet());
            this.corrections = new Corrections(sources.listRegistered(names).stream()
                    .filter(earlier -> !outletsByKey.containsKey(earlier.key()))
                    .toList());
            this.trial = trial;
        }

        /// Processes a line, and returns false if its outcome is still ambiguous. A line can match a known outlet even
        /// if it lacks fields that a new outlet needs.
        boolean process(Line line) {
            Entry entry = line.entry();
            UUID knownOutletId = outletsByKey.get(batch.key(entry));
            if (knownOutletId != null) {
                unchangedCount++;
                if (entry.isClosed() == null) {
                    relistedOutletIds.add(knownOutletId);
                }
                accept(line, null, knownOutletId);
                return true;
            }
            if (Verdict.valueOf(line.verdict().name()) == Verdict.REFUSED) {
                put(line, Verdict.REFUSED, reason(line), null, List.of());
                return true;
            }
            Optional<Correction> correction = corrections.take(entry);
            if (correction.isPresent()) {
                return correct(line, correction.get());
            }
            if (!corrections.listDistantNamesakes(entry).isEmpty()) {
                return false;
            }
            return switch (matcher.find(entry)) {
                case Match.Same<UUID>(UUID outletId) -> {
                    mergedCount++;
                    if (!trial) {
                        batch.merge(outletId, entry);
                    }
                    yield accept(line, reason(line), outletId);
                }
                case Match.Unsure<UUID> _ -> false;
                case Match.None<UUID>() -> {
                    Coordinate place = entry.place();
                    if (place == null || entry.kind() == null || entry.isClosed() != null) {
                        yield false;
                    }
                    addedCount++;
                    yield accept(line, reason(line), trial ? ids.next() : batch.create(entry, entry, place));
                }
            };
        }

        private boolean correct(Line line, Correction correction) {
            UUID outletId = correction.outletId();
            boolean moves = correction.movesTo().isPresent();
            mergedCount++;
            movedCount += moves ? 1 : 0;
            if (!trial) {
                correction.movesTo().ifPresent(place -> batch.move(outletId, place));
                batch.replace(correction.replacedKey());
                batch.merge(outletId, line.entry());
            }
            return accept(line, moves ? "moved" : reason(line), outletId);
        }

        private boolean accept(Line line, @Nullable String reason, UUID outletId) {
            matcher.add(outletId, line.entry());
            put(line, Verdict.TAKEN, reason, trial ? null : outletId, List.of());
            return true;
        }

        /// Records an ambiguous line for review, or refuses it.
        ///
        /// @param isRefused whether an operator refused the same line in an earlier import
        void holdOrRefuse(Line line, boolean isRefused) {
            List<UUID> distantOutletIds = corrections.listDistantNamesakes(line.entry());
            if (!distantOutletIds.isEmpty()) {
                put(
                        line,
                        isRefused ? Verdict.REFUSED : Verdict.REVIEW,
                        "maybe_moved",
                        null,
                        trial || isRefused ? List.of() : distantOutletIds);
                return;
            }
            List<UUID> candidates = matcher.find(line.entry()) instanceof Match.Unsure<UUID>(var possible)
                    ? List.copyOf(possible)
                    : List.of();
            if (candidates.isEmpty() && line.entry().isClosed() != null) {
                put(line, Verdict.REFUSED, "closed", null, List.of());
            } else {
                put(
                        line,
                        isRefused ? Verdict.REFUSED : Verdict.REVIEW,
                        candidates.isEmpty() ? reason(line) : "maybe_same",
                        null,
                        trial || isRefused ? List.of() : candidates);
            }
        }

        private void put(
                Line line, Verdict verdict, @Nullable String reason, @Nullable UUID outletId, List<UUID> candidates) {
            lines.add(new ImportLine(line.number(), verdict, reason, line.entry(), outletId, candidates));
        }

        private static @Nullable String reason(Line line) {
            return line.flaws().stream()
                    .findFirst()
                    .map(flaw -> wireValue(flaw))
                    .orElse(null);
        }
    }

    private ImportBatch newBatch(Rules rules, Instant now) {
        return new ImportBatch(outlets, sources, json, ids, rules, now);
    }

    private static int count(List<ImportLine> lines, Verdict verdict) {
        return (int) lines.stream().filter(line -> line.verdict() == verdict).count();
    }

    /// Builds a matcher from all stored entries of the outlets in the area of the given entries.
    private OutletMatcher<UUID> matcherFor(List<Entry> entries) {
        OutletMatcher<UUID> matcher = new OutletMatcher<>();
        List<Coordinate> places = entries.stream()
                .flatMap(entry -> Optional.ofNullable(entry.place()).stream())
                .toList();
        if (!places.isEmpty()) {
            sources.within(
                            places.stream()
                                            .mapToDouble(Coordinate::latitude)
                                            .min()
                                            .orElseThrow()
                                    - MARGIN_DEGREES,
                            places.stream()
                                            .mapToDouble(Coordinate::longitude)
                                            .min()
                                            .orElseThrow()
                                    - MARGIN_DEGREES,
                            places.stream()
                                            .mapToDouble(Coordinate::latitude)
                                            .max()
                                            .orElseThrow()
                                    + MARGIN_DEGREES,
                            places.stream()
                                            .mapToDouble(Coordinate::longitude)
                                            .max()
                                            .orElseThrow()
                                    + MARGIN_DEGREES)
                    .forEach(known -> {
                        MemoryBudget.hold(KNOWN_ENTRY_BYTES);
                        matcher.add(known.outletId(), known.entry());
                    });
        }
        return matcher;
    }

    /// An operator's decision about a line under review.
    sealed interface Decision {

        /// Merges the line into a known outlet.
        ///
        /// @param moves whether the outlet moves to the place of the line
        record SameAs(UUID outletId, boolean moves) implements Decision {}

        /// Creates an outlet. The place and category, if given, replace missing or wrong values of the line.
        record NewOutlet(
                @Nullable Coordinate place, @Nullable String category) implements Decision {}

        record Refuse() implements Decision {}
    }

    /// The result of applying a decision.
    sealed interface DecisionResult {

        record Done(ImportLine line) implements DecisionResult {}

        record NoSuchLine() implements DecisionResult {}

        /// The line is not under review, or the import was a dry run.
        record NotUnderReview() implements DecisionResult {}

        record NoSuchOutlet() implements DecisionResult {}

        /// The line has no location or no category.
        record PlaceMissing() implements DecisionResult {}
    }

    /// Applies an operator's decision to a line.
    ///
    /// @param appliesToSameTrade whether the decision also applies to all lines with the same unknown trade
    DecisionResult decide(UUID importId, long number, Decision decision, boolean appliesToSameTrade) {
        ImportLine line = imports.lock(importId, number).orElse(null);
        if (line == null) {
            return new DecisionResult.NoSuchLine();
        }
        if (line.verdict() != Verdict.REVIEW
                || imports.find(importId).orElseThrow().trial()) {
            return new DecisionResult.NotUnderReview();
        }
        ImportBatch batch = newBatch(rulebooks.rules(), clock.instant());
        Entry entry = line.entry();
        return switch (decision) {
            case Decision.SameAs(UUID outletId, boolean moves) -> {
                if (outlets.find(outletId).isEmpty()) {
                    yield new DecisionResult.NoSuchOutlet();
                }
                if (moves) {
                    Coordinate place = entry.place();
                    if (place == null) {
                        yield new DecisionResult.PlaceMissing();
                    }
                    batch.move(outletId, place);
                    new Corrections(sources.listRegistered(List.of(entry.name())))
                            .listKeys(entry, outletId)
                            .forEach(batch::replace);
                }
                batch.merge(outletId, entry);
                yield saveDecision(importId, batch, line.withVerdict(Verdict.TAKEN, outletId), Stream.empty());
            }
            case Decision.NewOutlet(Coordinate correctedPlace, String category) -> {
                Coordinate place = correctedPlace == null ? entry.place() : correctedPlace;
                Entry categorised = category == null ? entry : entry.withCategory(category);
                if (place == null || categorised.kind() == null) {
                    yield new DecisionResult.PlaceMissing();
                }
                UUID newOutletId = batch.create(categorised, entry, place);
                List<ImportLine> others = appliesToSameTrade ? imports.lockSameTrade(importId, line) : List.of();
                OutletMatcher<UUID> matcher =
                        matcherFor(others.stream().map(ImportLine::entry).toList());
                // The new outlet is not stored yet, but the other lines may describe it too.
                matcher.add(newOutletId, entry);
                yield saveDecision(
                        importId,
                        batch,
                        line.withVerdict(Verdict.TAKEN, newOutletId),
                        others.stream()
                                .flatMap(other ->
                                        applyToSimilarLine(other, categorised.kind(), matcher, batch).stream()));
            }
            case Decision.Refuse() ->
                saveDecision(
                        importId,
                        batch,
                        line.withVerdict(Verdict.REFUSED, null),
                        (appliesToSameTrade ? imports.lockSameTrade(importId, line) : List.<ImportLine>of())
                                .stream().map(other -> other.withVerdict(Verdict.REFUSED, null)));
        };
    }

    /// Merges another line of the same trade into a known outlet, or creates one. An ambiguous line stays under review.
    private Optional<ImportLine> applyToSimilarLine(
            ImportLine line, @Nullable String category, OutletMatcher<UUID> matcher, ImportBatch batch) {
        Entry entry = line.entry();
        Coordinate place = entry.place();
        UUID outletId = switch (matcher.find(entry)) {
            case Match.Same<UUID>(UUID same) -> {
                batch.merge(same, entry);
                yield same;
            }
            case Match.Unsure<UUID> _ -> null;
            case Match.None<UUID>() ->
                place == null || category == null ? null : batch.create(entry.withCategory(category), entry, place);
        };
        if (outletId == null) {
            return Optional.empty();
        }
        matcher.add(outletId, entry);
        return Optional.of(line.withVerdict(Verdict.TAKEN, outletId));
    }

    private DecisionResult saveDecision(
            UUID importId, ImportBatch batch, ImportLine decided, Stream<ImportLine> alike) {
        List<ImportLine> lines = Stream.concat(Stream.of(decided), alike).toList();
        batch.save();
        imports.save(importId, lines);
        return new DecisionResult.Done(decided);
    }
}
