package io.yike.booking.imports;

import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Facility;
import io.yike.tables.TableReading;
import io.yike.tables.lists.ImportQuestion;
import io.yike.tables.lists.ListImports;
import io.yike.tables.lists.Upload;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Imports a facility's list under its inventory lock. The list's [ListKind] saves the rows.
@Component
public class ImportList {

    private final Map<String, ListKind> kinds;
    private final Resources resources;
    private final ListImports lists;
    private final JdbcClient jdbc;

    ImportList(List<ListKind> kinds, Resources resources, ListImports lists, JdbcClient jdbc) {
        this.kinds = kinds.stream().collect(Collectors.toMap(ListKind::name, Function.identity()));
        this.resources = resources;
        this.lists = lists;
        this.jdbc = jdbc;
    }

    /// What an import changed, or would change.
    public record Report(ImportCounts counts, List<ImportQuestion> questions, TableReading reading) {}

    public Report run(Facility facility, String list, Upload upload) {
        ListKind kind = Objects.requireNonNull(kinds.get(list));
        return lists.run(kind, list + " " + facility.id(), upload, (file, earlier) -> {
            resources.lockInventory(facility.id());
            planForGrowingTables();
            ImportCounts counts = kind.save(facility, file, earlier);
            return new Report(counts, file.questions().list(), file.table().reading());
        });
    }

    /// PostgreSQL keeps a plan that scans a small table, also while this transaction makes the table large. The check
    /// of each new row's references would then read all earlier rows. Planning anew for each row costs as much as
    /// storing it, so the plans are made once, with indexes.
    private void planForGrowingTables() {
        jdbc.sql("set local enable_seqscan = off; set local jit = off; discard plans")
                .update();
    }
}
