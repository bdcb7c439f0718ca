package io.yike.order.programmes.adapter;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.model.MemberImportJson;
import io.yike.facts.CityFacts;
import io.yike.order.programmes.ApplyMemberList;
import io.yike.order.programmes.ApplyMemberList.Applied;
import io.yike.order.programmes.Members;
import io.yike.order.programmes.domain.ListedMember;
import io.yike.order.programmes.domain.Member;
import io.yike.order.wire.Wire;
import io.yike.tables.TableRow;
import io.yike.tables.lists.FileQuestions;
import io.yike.tables.lists.ListImports;
import io.yike.tables.lists.Upload;
import io.yike.tables.wire.TableReadings;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.core.io.Resource;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/// Imports an uploaded member list.
@Component
class ImportMembers {

    private final ListImports lists;
    private final ApplyMemberList applyList;
    private final ResidentAccounts accounts;
    private final CityFacts city;

    ImportMembers(ListImports lists, ApplyMemberList applyList, ResidentAccounts accounts, CityFacts city) {
        this.lists = lists;
        this.applyList = applyList;
        this.accounts = accounts;
        this.city = city;
    }

    ResponseEntity<MemberImportJson> run(UUID programmeId, Resource body, boolean removeAbsent) {
        return lists.receive(body, upload -> ResponseEntity.ok(run(programmeId, upload, removeAbsent)));
    }

    void removeByHand(UUID programmeId, Member member) {
        applyList.removeByHand(
                programmeId,
                member,
                lists.earlier(Members.importedList(programmeId), new FileQuestions(Map.of(), false)));
    }

    private MemberImportJson run(UUID programmeId, Upload upload, boolean removeAbsent) {
        return lists.run(MemberColumns.LAYOUT, Members.importedList(programmeId), upload, (file, earlier) -> {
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
            file.requireUsedRows();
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
                    .questions(TableReadings.json(file.questions().list()))
                    .reading(TableReadings.json(file.table().reading()));
        });
    }
}
