package io.yike.order.programmes.adapter;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.model.MemberImportJson;
import io.yike.contracts.order.model.MemberImportQuestionJson;
import io.yike.facts.CityFacts;
import io.yike.order.programmes.ApplyMemberList;
import io.yike.order.programmes.ApplyMemberList.Applied;
import io.yike.order.programmes.domain.ListedMember;
import io.yike.order.wire.Wire;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ListImports;
import io.yike.tables.lists.ListReader.Upload;
import io.yike.tables.wire.TableReadings;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Imports an uploaded member list.
@Component
class ImportMembers {

    private final ListImports lists;
    private final ApplyMemberList applyList;
    private final ResidentAccounts accounts;
    private final CityFacts city;
    private final JsonMapper json;

    ImportMembers(
            ListImports lists, ApplyMemberList applyList, ResidentAccounts accounts, CityFacts city, JsonMapper json) {
        this.lists = lists;
        this.applyList = applyList;
        this.accounts = accounts;
        this.city = city;
        this.json = json;
    }

    MemberImportJson run(UUID programmeId, Upload upload, boolean removeAbsent) {
        return lists.run(MemberColumns.LAYOUT, "members " + programmeId, upload, (file, earlier) -> {
            Map<TableRow, ListedMember> rows = new MemberColumns(city, file.table()).read(file);
            Map<String, UUID> accountsByPhone = accounts.byPhone(rows.values().stream()
                    .flatMap(member -> Stream.ofNullable(member.phone()))
                    .distinct()
                    .toList());
            Applied applied = applyList.run(programmeId, rows, accountsByPhone, file, earlier);
            int rejected = applied.rejected()
                    + file.rows().size()
                    - rows.size()
                    + Math.toIntExact(file.table().log().skippedCount("unreadable"));
            if (!file.isDryRun() && applied.added() + applied.changed() + applied.unchanged() == 0) {
                throw Wire.refused("nothing_imported", "No row of the file was imported", "body");
            }
            if (!file.isDryRun() && removeAbsent) {
                if (rejected > 0 || file.hasLeftOutRows()) {
                    throw Wire.refused(
                            "rows_rejected",
                            "Members are removed only if no row is rejected or left out",
                            "removeAbsent");
                }
                applyList.removeAbsent(programmeId, applied.absent(), earlier);
            }
            return new MemberImportJson()
                    .added(applied.added())
                    .changed(applied.changed())
                    .unchanged(applied.unchanged())
                    .absent(applied.absent().size())
                    .rejected(rejected)
                    .subsidy(new MoneyJson(applied.subsidy(), city.currency().getCurrencyCode()))
                    .questions(List.of(json.convertValue(file.questions().list(), MemberImportQuestionJson[].class)))
                    .reading(TableReadings.json(file.table().reading()));
        });
    }
}
