package io.yike.booking.imports;

import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Facility;
import io.yike.tables.TableReading;
import io.yike.tables.lists.ImportQuestion;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListReader;
import io.yike.tables.lists.UnclearList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Imports an uploaded list in one transaction, or does a dry run. [ListReader] finds the rows, and the list's
/// [ListKind] saves them.
@Component
public class ImportList {

    private final Map<String, ListKind> kinds;
    private final Resources resources;
    private final TransactionTemplate transaction;
    private final JdbcClient jdbc;

    ImportList(List<ListKind> kinds, Resources resources, TransactionTemplate transaction, JdbcClient jdbc) {
        this.kinds = kinds.stream().collect(Collectors.toMap(ListKind::name, Function.identity()));
        this.resources = resources;
        this.transaction = transaction;
        this.jdbc = jdbc;
    }

    /// What an import changed, or would change.
    public record Report(ImportCounts counts, List<ImportQuestion> questions, TableReading reading) {}

    /// Reads and saves a list.
    ///
    /// @throws UnreadableTable if the file has no table
    /// @throws UnclearList if a question needs an answer
    public Report run(Facility facility, String list, ListReader.Upload upload) throws IOException {
        ListKind kind = Objects.requireNonNull(kinds.get(list));
        return ListReader.read(kind, upload, file -> {
            ImportCounts counts = save(facility, kind, file);
            return new Report(counts, file.questions().list(), file.table().reading());
        });
    }

    private ImportCounts save(Facility facility, ListKind kind, ListFile file) throws IOException {
        try {
            return Objects.requireNonNull(transaction.execute(status -> {
                if (file.isDryRun()) {
                    status.setRollbackOnly();
                }
                resources.lockInventory(facility.id());
                planForGrowingTables();
                try {
                    return kind.save(facility, file);
                } catch (IOException refusal) {
                    throw new UncheckedIOException(refusal);
                }
            }));
        } catch (UncheckedIOException refusal) {
            throw Objects.requireNonNull(refusal.getCause());
        }
    }

    /// PostgreSQL keeps a plan that scans a small table, also while this transaction makes the table large. The check
    /// of each new row's references would then read all earlier rows. Planning anew for each row costs as much as
    /// storing it, so the plans are made once, with indexes.
    private void planForGrowingTables() {
        jdbc.sql("set local enable_seqscan = off; set local jit = off; discard plans")
                .update();
    }
}
