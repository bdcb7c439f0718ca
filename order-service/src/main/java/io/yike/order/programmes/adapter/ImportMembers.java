package io.yike.order.programmes.adapter;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.model.MemberImportJson;
import io.yike.facts.CityFacts;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import io.yike.order.programmes.EditMembers;
import io.yike.order.programmes.domain.ListedMember;
import io.yike.order.wire.Wire;
import io.yike.tables.ReadOptions;
import io.yike.tables.Table;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ListImports;
import io.yike.tables.lists.UnusableRow;
import io.yike.tables.wire.TableReadings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.core.io.Resource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Imports an uploaded member list in one transaction, or does a dry run.
@Component
class ImportMembers {

    private static final int MAX_ROWS = 20_000;

    private final EditMembers editMembers;
    private final ResidentAccounts accounts;
    private final TransactionTemplate transaction;
    private final CityFacts city;

    ImportMembers(EditMembers editMembers, ResidentAccounts accounts, TransactionTemplate transaction, CityFacts city) {
        this.editMembers = editMembers;
        this.accounts = accounts;
        this.transaction = transaction;
        this.city = city;
    }

    /// The readable rows of a file, and the number of the others.
    private record MemberFile(Table table, List<TableRow> rows, List<ListedMember> members, int unreadable) {}

    MemberImportJson run(UUID programmeId, Resource body, ReadOptions options, boolean dryRun, boolean removeAbsent) {
        return ListImports.explaining(() -> {
            try (Table table = Table.open(body.getFilePath(), MemberColumns.COLUMNS, options)) {
                if (!table.heading().has("name") && !options.assignsColumns()) {
                    throw malformed("column_missing", "name");
                }
                MemberFile file = read(table);
                Map<String, UUID> accountsByPhone = accounts.byPhone(file.members().stream()
                        .flatMap(member -> Stream.ofNullable(member.phone()))
                        .distinct()
                        .toList());
                return Objects.requireNonNull(
                        transaction.execute(_ -> apply(programmeId, file, accountsByPhone, dryRun, removeAbsent)));
            }
        });
    }

    private MemberFile read(Table table) throws IOException {
        MemberColumns columns = new MemberColumns(city, table);
        List<TableRow> rows = new ArrayList<>();
        List<ListedMember> members = new ArrayList<>();
        int unreadable = 0;
        for (TableRow row = table.next(); row != null; row = table.next()) {
            if (rows.size() + unreadable == MAX_ROWS) {
                throw malformed("too_large", "The file has more than 20,000 rows");
            }
            try {
                members.add(columns.read(row));
                rows.add(row.held());
            } catch (UnusableRow unusable) {
                table.log().skipped(row, unusable.reason());
                unreadable += unusable.reason().equals(MemberColumns.TOTAL_ROW_REASON) ? 0 : 1;
            }
        }
        return new MemberFile(table, rows, members, unreadable);
    }

    private MemberImportJson apply(
            UUID programmeId,
            MemberFile file,
            Map<String, UUID> accountsByPhone,
            boolean dryRun,
            boolean removeAbsent) {
        EditMembers.Imported imported = editMembers.importList(programmeId, file.members(), accountsByPhone, dryRun);
        List<EditMembers.RowVerdict> verdicts = imported.verdicts();
        int importedRowCount = 0;
        for (int index = 0; index < verdicts.size(); index++) {
            TableRow row = file.rows().get(index);
            ListedMember member = file.members().get(index);
            switch (verdicts.get(index)) {
                case ADDED, CHANGED, UNCHANGED -> {
                    importedRowCount++;
                    file.table().log().used(row, () -> MemberColumns.previewRow(member));
                }
                case MEMBER_TWICE, MEMBER_UNCLEAR, REFERENCE_TAKEN ->
                    file.table().log().skipped(row, WireValues.wireValue(verdicts.get(index)));
            }
        }
        int rejected = file.unreadable() + verdicts.size() - importedRowCount;
        if (!dryRun && importedRowCount == 0) {
            throw Wire.refused("nothing_imported", "No row of the file was imported", "body");
        }
        if (!dryRun && removeAbsent) {
            if (rejected > 0) {
                throw Wire.refused("rows_rejected", "Members are removed only if no row is rejected", "removeAbsent");
            }
            editMembers.remove(programmeId, imported.absent());
        }
        return new MemberImportJson()
                .added(Collections.frequency(verdicts, EditMembers.RowVerdict.ADDED))
                .changed(Collections.frequency(verdicts, EditMembers.RowVerdict.CHANGED))
                .unchanged(Collections.frequency(verdicts, EditMembers.RowVerdict.UNCHANGED))
                .absent(imported.absent().size())
                .rejected(rejected)
                .subsidy(new MoneyJson(imported.subsidy(), city.currency().getCurrencyCode()))
                .reading(TableReadings.json(file.table().reading()));
    }

    private static ProblemException malformed(String code, String detail) {
        return new ProblemException(new Problem(
                400,
                "malformed_request",
                "The request is malformed",
                null,
                List.of(new FieldProblem("body", code, detail)),
                null));
    }
}
