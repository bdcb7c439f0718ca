package io.yike.order.programmes;

import io.yike.order.erasure.Erasures;
import io.yike.order.programmes.domain.ListedMember;
import io.yike.order.programmes.domain.Member;
import io.yike.order.programmes.domain.MemberDetails;
import io.yike.order.programmes.domain.Roster;
import io.yike.tables.TableRow;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.UnusableRow;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Adds and changes a programme's members as the rows of a list say.
@Component
public class ApplyMemberList {

    /// Whether a file lists the member. It is remembered like a field, so that a member whom a file has removed can
    /// return with another file, and one who was removed by hand cannot.
    private static final String LISTED = "listed";

    private static final String YES = "✓";

    private final EditMembers editMembers;
    private final Erasures erasures;

    ApplyMemberList(EditMembers editMembers, Erasures erasures) {
        this.editMembers = editMembers;
        this.erasures = erasures;
    }

    /// What an import did or would do.
    ///
    /// @param rejected the rows with an error
    /// @param absent the current members that no row lists; none if the user has left rows out
    /// @param subsidy the sum of the listed members' subsidies, in minor units
    public record Applied(int added, int changed, int unchanged, int rejected, List<Member> absent, long subsidy) {}

    /// Applies the rows in the caller's transaction.
    ///
    /// @param accountsByPhone resident ids by verified phone number
    public Applied run(
            UUID programmeId,
            Map<TableRow, ListedMember> rows,
            Map<String, UUID> accountsByPhone,
            ListFile file,
            EarlierImports earlier) {
        Roster roster = editMembers.lockedRoster(programmeId);
        return new Run(roster, editMembers.withoutErased(accountsByPhone), file, earlier).apply(withoutErased(rows));
    }

    /// Removes the members whom a list lacks.
    public void removeAbsent(UUID programmeId, List<Member> absent, EarlierImports earlier) {
        editMembers.remove(programmeId, absent);
        absent.forEach(member -> earlier.remember(member.id().toString(), member.id(), Map.of(LISTED, "")));
    }

    /// Removes a member by hand. An old file does not bring them back, even if another file once removed them.
    @Transactional
    public void removeByHand(UUID programmeId, Member member, EarlierImports earlier) {
        editMembers.remove(programmeId, List.of(member));
        earlier.loadOnly(List.of(member.id().toString()));
        if (earlier.knows(member.id())) {
            earlier.remember(member.id().toString(), Map.of(LISTED, YES));
            earlier.save();
        }
    }

    /// Drops the ids of erased residents. Their orders are kept under those ids, and must not get a name again.
    private Map<TableRow, ListedMember> withoutErased(Map<TableRow, ListedMember> rows) {
        Set<UUID> erased = erasures.erasedAmong(rows.values().stream()
                .flatMap(row -> Stream.ofNullable(row.residentId()))
                .toList());
        Map<TableRow, ListedMember> current = new LinkedHashMap<>(rows);
        current.replaceAll((_, row) ->
                row.residentId() != null && erased.contains(row.residentId()) ? row.withoutResidentId() : row);
        return current;
    }

    private final class Run {

        private final Roster roster;
        private final Map<String, UUID> accounts;
        private final ListFile file;
        private final EarlierImports earlier;
        private final Map<String, Member> byId = new HashMap<>();

        /// The members that any row may mean.
        private final Set<UUID> meant = new HashSet<>();

        private final Set<UUID> listed = new HashSet<>();
        private int added;
        private int changed;
        private long subsidy;

        private Run(Roster roster, Map<String, UUID> accounts, ListFile file, EarlierImports earlier) {
            this.roster = roster;
            this.accounts = accounts;
            this.file = file;
            this.earlier = earlier;
            roster.members().forEach(member -> byId.put(member.id().toString(), member));
        }

        private Applied apply(Map<TableRow, ListedMember> rows) {
            rows.values().forEach(row -> candidates(row).forEach(member -> meant.add(member.id())));
            int rejected = 0;
            for (Map.Entry<TableRow, ListedMember> row : rows.entrySet()) {
                try {
                    MemberDetails stored = apply(row.getValue(), find(row.getValue()));
                    if (stored != null) {
                        file.used(row.getKey(), row.getValue().showing(stored)::values);
                    } else {
                        file.skip(row.getKey(), "removed_since");
                    }
                } catch (UnusableRow unusable) {
                    file.skip(row.getKey(), unusable.reason());
                    rejected++;
                }
            }
            List<Member> absent = roster.members().stream()
                    .filter(member -> member.isCurrent() && !listed.contains(member.id()) && !file.hasLeftOutRows())
                    .toList();
            return new Applied(added, changed, listed.size() - added - changed, rejected, absent, subsidy);
        }

        /// A row that an earlier file had means the same member, even one whose details were corrected since.
        private List<Member> candidates(ListedMember row) {
            List<Member> matches = roster.candidates(row).stream()
                    .filter(member -> !isNewNamesake(row, member))
                    .toList();
            List<Member> current = matches.stream().filter(Member::isCurrent).toList();
            return earlier.find(row.keys().getFirst())
                    .filter(_ -> roster.ofResident(row.residentId()) == null)
                    .map(byId::get)
                    .filter(member -> row.residentId() == null || !member.hasAccount())
                    .filter(member -> member.isCurrent() || current.isEmpty())
                    .map(List::of)
                    .orElse(current.isEmpty() ? matches : current);
        }

        /// A removed member has no phone number any more, and so fits every namesake.
        private boolean isNewNamesake(ListedMember row, Member member) {
            Optional<String> id = Optional.of(member.id().toString());
            return !member.isCurrent()
                    && row.phone() != null
                    && row.reference() == null
                    && row.residentId() == null
                    && earlier.knows(member.id())
                    && row.keys().stream().map(earlier::find).noneMatch(id::equals);
        }

        private @Nullable Member find(ListedMember row) {
            List<Member> candidates = candidates(row);
            Member match = candidates.isEmpty() ? null : candidates.getFirst();
            boolean isCurrent = match != null && match.isCurrent();
            if (candidates.size() > 1 || (!isCurrent && roster.hasDoubtfulNamesake(row, meant))) {
                throw new UnusableRow("member_unclear");
            }
            if (match != null && listed.contains(match.id())) {
                throw new UnusableRow("member_twice");
            }
            return match;
        }

        /// Returns the member's details afterwards; null if the member was erased or removed, and stays so.
        private @Nullable MemberDetails apply(ListedMember row, @Nullable Member before) {
            boolean isCurrent = before != null && before.isCurrent();
            if (before == null && earlier.wasErased(row.keys())) {
                return null;
            }
            if (before != null && !isCurrent && !returns(row, before)) {
                earlier.remember(row.keys(), before.id(), Map.of(LISTED, YES));
                return null;
            }
            MemberDetails details = before != null && isCurrent
                    ? changedDetails(row, before)
                    : row.appliedTo(before == null ? null : before.details());
            if (roster.isTaken(details.reference(), before)) {
                throw new UnusableRow("reference_taken");
            }
            Member after = roster.put(before, details, row.residentId(), accounts);
            if (!file.isDryRun()) {
                editMembers.store(before, after);
            }
            Map<String, String> said = row.values();
            said.put(LISTED, YES);
            earlier.remember(row.keys(), after.id(), said);
            listed.add(after.id());
            meant.add(after.id());
            subsidy += details.subsidy();
            added += isCurrent ? 0 : 1;
            changed += isCurrent && !after.equals(before) ? 1 : 0;
            return details;
        }

        private boolean returns(ListedMember row, Member removed) {
            return !earlier.changes(removed.id(), row.name(), Map.of(LISTED, YES), _ -> true)
                    .isEmpty();
        }

        private MemberDetails changedDetails(ListedMember row, Member member) {
            MemberDetails stored = member.details();
            return row.appliedTo(
                    stored,
                    earlier.changes(
                            member.id(),
                            row.name(),
                            row.values(),
                            field -> !row.appliedTo(stored, Set.of(field)).equals(stored)));
        }
    }
}
