package io.yike.store.importing;

import io.yike.kit.id.Ids;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.memory.MemoryBudget;
import io.yike.store.StoreSettings;
import io.yike.store.importing.ImportLines.Line;
import io.yike.store.importing.ImportLines.Numbering;
import io.yike.store.importing.ItemImports.ItemImport;
import io.yike.store.importing.ItemImports.LineError;
import io.yike.store.importing.ItemImports.State;
import io.yike.store.indexing.SearchWarmUp;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.inventory.Barcodes;
import io.yike.store.inventory.ItemDecision;
import io.yike.store.inventory.ItemRefusal;
import io.yike.store.inventory.ItemSetting;
import io.yike.store.inventory.ItemSetting.Identity;
import io.yike.store.inventory.Items;
import io.yike.store.inventory.SetItems;
import io.yike.store.inventory.domain.Item;
import io.yike.store.ranking.Codes;
import io.yike.store.registering.domain.Author;
import io.yike.store.registering.domain.Store;
import io.yike.store.restrictions.RestrictedCategories;
import io.yike.tables.TableRow;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.ListImports;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Imports prices and stock counts in constant memory, with one transaction per batch. A rejected line does
/// not affect other lines. An interrupted import is restarted with the same key, which is safe because each
/// line states absolute values. A dry run follows the same path but writes no items.
@Service
public class ImportItems {

    /// An import that has written no batch for this long is no longer considered in progress.
    private static final Duration STALLED_AFTER = Duration.ofMinutes(1);

    /// The memory that applying a line takes beside its cells: the item before and after, and the statements' values.
    private static final int LINE_BYTES = 2_000;

    private final ItemImports imports;
    private final Items items;
    private final Barcodes barcodes;
    private final SetItems setItems;
    private final MatchRows matchRows;
    private final ListImports lists;
    private final RestrictedCategories restricted;
    private final StoreIndex index;
    private final SearchWarmUp searchWarmUp;
    private final StoreSettings settings;
    private final Ids ids;
    private final Clock clock;
    private final TransactionTemplate transactions;

    ImportItems(
            ItemImports imports,
            Items items,
            Barcodes barcodes,
            SetItems setItems,
            MatchRows matchRows,
            ListImports lists,
            RestrictedCategories restricted,
            StoreIndex index,
            SearchWarmUp searchWarmUp,
            StoreSettings settings,
            Ids ids,
            Clock clock,
            PlatformTransactionManager transactions) {
        this.imports = imports;
        this.items = items;
        this.barcodes = barcodes;
        this.setItems = setItems;
        this.matchRows = matchRows;
        this.lists = lists;
        this.restricted = restricted;
        this.index = index;
        this.searchWarmUp = searchWarmUp;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
        this.transactions = new TransactionTemplate(transactions);
    }

    /// The outcome of a request to start an import.
    public sealed interface StartOutcome {

        record Started(ItemImport started) implements StartOutcome {}

        /// The key was already used for the same file, and that import has finished.
        record Repeated(ItemImport finished) implements StartOutcome {}

        record InProgress() implements StartOutcome {}

        record KeyReused() implements StartOutcome {}
    }

    /// Returns the maximum number of lines in a file for this store.
    public long maxLines(UUID storeId) {
        return index.maxItems(storeId);
    }

    /// Returns the number of further items that all stores together may have.
    long freeCapacity() {
        return index.freeCapacity();
    }

    /// Imports the lines, or returns the import that has finished with this key.
    ///
    /// @throws ProblemException if an import with the key is running, or had another file
    public ItemImport run(Store store, ImportLines lines, GoodsRequest request, String key) throws IOException {
        return switch (begin(store.id(), request.isDryRun(), request.clientId(), key, request.hash())) {
            case StartOutcome.Started(ItemImport started) ->
                read(store, started, lines, request).orElseThrow(ImportItems::inProgress);
            case StartOutcome.Repeated(ItemImport finished) -> finished;
            case StartOutcome.InProgress _ -> throw inProgress();
            case StartOutcome.KeyReused _ ->
                throw new ProblemException(Problem.unprocessable(
                        "idempotency_key_reused", "The Idempotency-Key was used with a different request"));
        };
    }

    private static ProblemException inProgress() {
        return new ProblemException(
                Problem.conflict("idempotency_key_in_progress", "A request with this Idempotency-Key is in progress"));
    }

    /// Starts an import, or returns the outcome of an earlier request with the same key.
    ///
    /// @param hash the hash of the file and of the request's parameters
    public StartOutcome begin(UUID storeId, boolean isDryRun, String clientId, String key, String hash) {
        Instant now = clock.instant();
        ItemImport started = ItemImport.begun(ids.next(), storeId, isDryRun, now);
        StartOutcome outcome = transactions.execute(_ -> {
            if (imports.add(started, clientId, key)) {
                return new StartOutcome.Started(started);
            }
            ItemImport before = imports.findByKey(clientId, key).orElseThrow();
            if (!before.storeId().equals(storeId) || before.isDryRun() != isDryRun) {
                return new StartOutcome.KeyReused();
            }
            return switch (before.state()) {
                case FINISHED ->
                    hash.equals(before.contentHash())
                            ? new StartOutcome.Repeated(before)
                            : new StartOutcome.KeyReused();
                case FAILED -> new StartOutcome.Started(restart(before, now));
                case RUNNING ->
                    before.progressAt().isAfter(now.minus(STALLED_AFTER))
                            ? new StartOutcome.InProgress()
                            : new StartOutcome.Started(restart(before, now));
            };
        });
        return Objects.requireNonNull(outcome);
    }

    private ItemImport restart(ItemImport before, Instant now) {
        ItemImport restarted = before.restarted(now);
        imports.restart(restarted);
        return restarted;
    }

    /// Whether a table can raise the question about items that no import has set, and it has no answer.
    public boolean mayAsk(UUID storeId, ImportMode mode) {
        return mode.questions().answer(EarlierImports.QUESTION) == null
                && imports.hasItemsWithoutImport(storeId, KeptCorrections.listOf(storeId));
    }

    /// Compares all lines with the store's items. Each batch has its own transaction, so an import must find a missing
    /// answer before it begins.
    public void raiseQuestions(UUID storeId, ImportLines lines, ImportMode mode) throws IOException {
        LaterRows laterRows = new LaterRows(lines);
        KeptCorrections corrections = correctionsOf(storeId, mode, laterRows);
        MemoryBudget.Holding batchMemory = MemoryBudget.holding();
        List<Line> batch = readBatch(lines, mode, batchMemory);
        for (boolean isFirst = true; !batch.isEmpty(); isFirst = false) {
            laterRows.beginBatch(batch.size(), isLast(batch));
            matchRows.match(storeId, batch, lines.numbering(), isFirst && isLast(batch), corrections);
            batch = readBatch(lines, mode, batchMemory);
        }
    }

    private KeptCorrections correctionsOf(UUID storeId, ImportMode mode, LaterRows laterRows) {
        return new KeptCorrections(
                lists.earlier(KeptCorrections.listOf(storeId), mode.questions()), laterRows, mode.isCatalogue());
    }

    /// Reads the next lines, which take the place of the last batch in `memory`.
    private List<Line> readBatch(ImportLines lines, ImportMode mode, MemoryBudget.Holding memory) throws IOException {
        memory.release();
        List<Line> batch = new ArrayList<>();
        while (batch.size() < settings.importBatch()) {
            Line line = lines.next();
            if (line == null) {
                break;
            }

            memory.add(LINE_BYTES + TableRow.heapBytes(cells(line)));
            batch.add(mode.apply(line));
        }
        return batch;
    }

    private boolean isLast(List<Line> batch) {
        return batch.size() < settings.importBatch();
    }

    /// What the batches of one import share.
    private record Run(
            ImportLines lines,
            ImportReview review,
            ImportMode mode,
            ExpectedChanges changes,
            KeptCorrections corrections) {}

    /// Reads and applies all lines. If none was applied, the import has failed.
    ///
    /// @return empty if the import stalled for so long that another request restarted it
    public Optional<ItemImport> read(Store store, ItemImport started, ImportLines lines, GoodsRequest request)
            throws IOException {
        ImportMode mode = request.mode();
        LaterRows laterRows = new LaterRows(lines);
        ExpectedChanges changes = new ExpectedChanges(
                store,
                restricted.rulesOf(store.id()),
                clock.instant(),
                lines.numbering() != Numbering.PROGRAM,
                laterRows);
        Run run = new Run(lines, request.review(), mode, changes, correctionsOf(store.id(), mode, laterRows));
        boolean drops = mode.dropsAbsent() && !started.isDryRun();
        MemoryBudget.Holding batchMemory = MemoryBudget.holding();
        ItemImport progress = started;
        try {
            while (progress.state() == State.RUNNING) {
                List<Line> batch = readBatch(lines, mode, batchMemory);
                laterRows.beginBatch(batch.size(), isLast(batch));
                // The import finishes only after it has dropped the items, so that a retry drops them too.
                if (drops && batch.isEmpty()) {
                    dropAbsent(progress, changes);
                }
                boolean ends = drops ? batch.isEmpty() : isLast(batch);
                Optional<ItemImport> applied = applyBatch(progress, batch, run, ends ? request.hash() : null);
                if (applied.isEmpty()) {
                    return applied;
                }
                progress = applied.get();
            }
            if (!started.isDryRun()) {
                searchWarmUp.schedule();
            }
            return Optional.of(progress);
        } finally {
            batchMemory.release();
            if (progress.state() == State.RUNNING) {
                ItemImport failed = progress.ended(State.FAILED, null, clock.instant());
                transactions.executeWithoutResult(_ -> imports.save(failed));
            }
        }
    }

    private static List<String> cells(Line line) {
        return switch (line) {
            case Line.Valid valid -> valid.cells();
            case Line.Invalid invalid -> invalid.error().cells();
        };
    }

    private void dropAbsent(ItemImport progress, ExpectedChanges changes) {
        if (progress.lines() > progress.rejected()) {
            for (List<String> skus : ItemDifferences.batches(changes.absentSkus(items))) {
                transactions.executeWithoutResult(
                        _ -> ItemDifferences.drop(items, progress.storeId(), skus, clock.instant()));
            }
        }
    }

    public Optional<ItemImport> find(UUID storeId, UUID importId) {
        return imports.find(storeId, importId);
    }

    /// Applies one batch. Applies nothing and returns empty if the import has been restarted.
    ///
    /// @param hash the hash of the whole file for the last batch, otherwise null
    private Optional<ItemImport> applyBatch(ItemImport progress, List<Line> listed, Run run, @Nullable String hash) {
        ImportMode mode = run.mode();
        ImportReview review = run.review();
        ExpectedChanges changes = run.changes();
        List<Line> batch = matchRows.match(
                progress.storeId(),
                listed,
                run.lines().numbering(),
                progress.lines() == 0 && isLast(listed),
                run.corrections());
        ImportReport report = run.lines().report().asking(mode.questions().list());
        Instant now = clock.instant();
        Optional<ItemImport> applied = transactions.execute(transaction -> {
            imports.liftStatementTimeout();
            List<LineError> errors = new ArrayList<>();
            List<Line.Valid> validLines = validLines(batch, errors);
            Author author = mode.author();
            if (progress.isDryRun() || mode.dropsAbsent()) {
                listedSkus(progress.storeId(), batch).forEach(changes::markListed);
            }
            if (review.isRequested()) {
                Map<Long, ImportDoubt> doubts = ImportDoubt.find(
                        validLines, setItems.evaluate(progress.storeId(), author, updates(validLines)));
                doubts.values().forEach(changes::recordDoubt);
                validLines = validLines(
                        validLines.stream()
                                .map(line -> review.apply(line, doubts.get(line.number())))
                                .toList(),
                        errors);
            }
            List<ItemDecision> decisions = decide(progress, validLines, review, author, changes);
            for (int i = 0; i < decisions.size(); i++) {
                if (decisions.get(i) instanceof ItemDecision.Rejected(ItemRefusal refusal)) {
                    errors.add(error(validLines.get(i), refusal));
                }
            }
            if (!progress.isDryRun()) {
                run.corrections().save(updates(validLines), decisions);
            }
            errors.forEach(changes::recordError);
            boolean isEndOfDryRun = hash != null && progress.isDryRun();
            ImportReport fullReport = isEndOfDryRun ? report.with(changes.summarise(items)) : report;
            ItemImport next = progress.read(batch.size(), errors.size(), fullReport, now);
            if (hash != null) {
                boolean nothingImported = next.lines() == next.rejected() && !next.isDryRun();
                next = next.ended(nothingImported ? State.FAILED : State.FINISHED, hash, now);
            }
            if (!imports.save(next)) {
                transaction.setRollbackOnly();
                return Optional.empty();
            }
            imports.addErrors(progress.id(), errors);
            return Optional.of(next);
        });
        return Objects.requireNonNull(applied);
    }

    /// Returns the SKUs that the lines name, directly or by a barcode. The item of a rejected line is not absent.
    private Set<String> listedSkus(UUID storeId, List<Line> batch) {
        Set<String> codes = batch.stream().flatMap(ImportItems::codes).collect(Collectors.toCollection(HashSet::new));
        Set<String> keys = batch.stream()
                .filter(line ->
                        !(line instanceof Line.Valid valid) || valid.setting().identity() == Identity.ANY_CODE)
                .flatMap(ImportItems::codes)
                .filter(Codes::isCode)
                .map(Codes::key)
                .collect(Collectors.toSet());
        barcodes.owners(storeId, keys).values().forEach(codes::addAll);
        return codes;
    }

    /// In a line that is too broken to show its code, any cell may be the code.
    private static Stream<String> codes(Line line) {
        return switch (line) {
            case Line.Valid valid -> Stream.of(valid.setting().sku());
            case Line.Invalid invalid ->
                invalid.sku() == null ? invalid.error().cells().stream().map(String::strip) : Stream.of(invalid.sku());
        };
    }

    private static List<ItemSetting> updates(List<Line.Valid> lines) {
        return lines.stream().map(Line.Valid::setting).toList();
    }

    private List<ItemDecision> decide(
            ItemImport progress, List<Line.Valid> lines, ImportReview review, Author author, ExpectedChanges changes) {
        List<ItemSetting> updates = updates(lines);
        if (!progress.isDryRun()) {
            return setItems.setAll(progress.storeId(), author, updates);
        }
        List<ItemDecision> decisions = new ArrayList<>();
        List<SetItems.Evaluation> evaluations = setItems.evaluate(
                progress.storeId(),
                author,
                updates.stream().map(changes::withSkuOfNewItem).toList());
        if (!review.isRequested()) {
            ImportDoubt.find(lines, evaluations).values().forEach(changes::recordDoubt);
        }
        for (SetItems.Evaluation evaluation : evaluations) {
            ItemDecision decision = evaluation.decision();
            if (decision instanceof ItemDecision.Applied(Item after)) {
                if (changes.isBarcodeTaken(after)) {
                    decision = new ItemDecision.Rejected(ItemRefusal.BARCODE_TAKEN);
                } else {
                    changes.recordChange(evaluation.before(), after);
                }
            }
            decisions.add(decision);
        }
        changes.endBatch();
        return decisions;
    }

    /// Returns the valid lines; the others become errors.
    private static List<Line.Valid> validLines(List<Line> batch, List<LineError> errors) {
        List<Line.Valid> validLines = new ArrayList<>(batch.size());
        for (Line line : batch) {
            switch (line) {
                case Line.Valid validLine -> validLines.add(validLine);
                case Line.Invalid(LineError error, String _) -> errors.add(error);
            }
        }
        return validLines;
    }

    private static LineError error(Line.Valid line, ItemRefusal refusal) {
        String field = refusal == ItemRefusal.CURRENCY_NOT_SUPPORTED ? "currency" : refusal.field();
        if (refusal == ItemRefusal.ITEM_INCOMPLETE) {
            field = line.setting().statement().name() == null ? "name" : "price";
        }
        return new LineError(line.number(), field, refusal.code(), null, line.cells());
    }

    /// Returns whether the prices differ from the store's current prices by a factor of 100, which means
    /// that they are in the other unit.
    ///
    /// @param prices a sample of the file's prices, by SKU
    public boolean areInOtherUnit(UUID storeId, Map<String, Long> prices) {
        List<Item> existingItems = items.read(storeId, prices.keySet()).values().stream()
                .filter(item -> item.regularPrice().amount() > 0)
                .toList();
        long otherUnitCount = existingItems.stream()
                .filter(item -> {
                    double ratio = (double) prices.getOrDefault(item.sku(), 0L)
                            / item.regularPrice().amount();
                    return (ratio >= 0.005 && ratio <= 0.02) || (ratio >= 50 && ratio <= 200);
                })
                .count();
        return otherUnitCount >= 2 && otherUnitCount * 2 > existingItems.size();
    }
}
