package io.yike.order.programmes.domain;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A row of the office's list. A value that the row lacks is null.
///
/// @param subsidy in minor units
public record ListedMember(
        @Nullable UUID residentId,
        String name,
        @Nullable String reference,
        @Nullable String phone,
        @Nullable String household,
        @Nullable Long subsidy,
        @Nullable Boolean first) {

    /// Returns the row that states all of these details.
    public static ListedMember of(MemberDetails details) {
        return new ListedMember(
                null,
                details.name(),
                details.reference(),
                details.phone(),
                details.household(),
                details.subsidy(),
                details.first());
    }

    /// Returns the details with this row's values.
    ///
    /// @param existing null for a new member
    public MemberDetails appliedTo(@Nullable MemberDetails existing) {
        MemberDetails base = existing == null ? new MemberDetails(name, null, null, null, 0, false) : existing;
        return new MemberDetails(
                name,
                reference == null ? base.reference() : reference,
                phone == null ? base.phone() : phone,
                household == null ? base.household() : household,
                subsidy == null ? base.subsidy() : subsidy,
                first == null ? base.first() : first);
    }

    /// Returns the stated values by field, with the subsidy in minor units.
    public Map<String, String> values() {
        Map<String, String> values = new HashMap<>(Map.of("name", name));
        values.compute("reference", (_, _) -> reference);
        values.compute("phone", (_, _) -> phone);
        values.compute("household", (_, _) -> household);
        values.compute("subsidy", (_, _) -> Objects.toString(subsidy, null));
        values.compute("first", (_, _) -> Objects.toString(first, null));
        return values;
    }

    /// Returns the details with this row's values in these fields only.
    public MemberDetails appliedTo(MemberDetails existing, Set<String> fields) {
        return new ListedMember(
                        residentId,
                        fields.contains("name") ? name : existing.name(),
                        fields.contains("reference") ? reference : null,
                        fields.contains("phone") ? phone : null,
                        fields.contains("household") ? household : null,
                        fields.contains("subsidy") ? subsidy : null,
                        fields.contains("first") ? first : null)
                .appliedTo(existing);
    }

    /// Returns the texts by which the row is recognised in a later file, best first.
    public List<String> keys() {
        Map<String, String> values = values();
        List<String> keys = Stream.of("reference", "phone", "household")
                .filter(values::containsKey)
                .map(field -> Roster.key(name + '|' + field + '|' + values.get(field)))
                .toList();
        return keys.isEmpty() ? List.of(Roster.key(name)) : keys;
    }

    /// Returns this row with a member's values in the fields that it states.
    public ListedMember showing(MemberDetails stored) {
        return new ListedMember(
                residentId,
                stored.name(),
                reference == null ? null : stored.reference(),
                phone == null ? null : stored.phone(),
                household == null ? null : stored.household(),
                subsidy == null ? null : Long.valueOf(stored.subsidy()),
                first == null ? null : Boolean.valueOf(stored.first()));
    }

    public ListedMember withoutResidentId() {
        return new ListedMember(null, name, reference, phone, household, subsidy, first);
    }

    @Override
    public String toString() {
        return "ListedMember[…]";
    }
}
