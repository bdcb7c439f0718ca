package io.yike.order.programmes.domain;

import java.text.Normalizer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// All members of one programme while they are edited. It finds the member that a row of a list means, and
/// assigns resident ids, households and cards.
public final class Roster {

    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}\\p{Cf}]+");

    private final UUID programmeId;
    private final Supplier<UUID> ids;
    private final Supplier<String> cards;
    private final Instant now;
    private final Map<UUID, Member> byResident = new LinkedHashMap<>();
    private final Map<String, Member> byReference = new HashMap<>();
    private final Map<String, List<Member>> byName = new HashMap<>();
    private final Map<String, UUID> households = new HashMap<>();

    public Roster(UUID programmeId, List<Member> members, Supplier<UUID> ids, Supplier<String> cards, Instant now) {
        this.programmeId = programmeId;
        this.ids = ids;
        this.cards = cards;
        this.now = now;
        members.forEach(this::index);
    }

    /// Returns all members, including removed ones.
    public List<Member> members() {
        return List.copyOf(byResident.values());
    }

    public @Nullable Member ofResident(@Nullable UUID residentId) {
        return residentId == null ? null : byResident.get(residentId);
    }

    /// Returns the removed member with this name and reference; null if there is none.
    public @Nullable Member removedAs(MemberDetails details) {
        Member holder = details.reference() == null ? null : byReference.get(key(details.reference()));
        return holder != null
                        && !holder.isCurrent()
                        && same(details.name(), holder.details().name())
                ? holder
                : null;
    }

    /// Whether a member other than this one has the reference.
    public boolean isTaken(@Nullable String reference, @Nullable Member member) {
        Member holder = reference == null ? null : byReference.get(key(reference));
        return holder != null && (member == null || !holder.id().equals(member.id()));
    }

    /// Returns the members that the row can mean. A reference counts only together with the name, because
    /// offices renumber their lists, and a card must never pass to another person.
    public List<Member> candidates(ListedMember row) {
        Member named = ofResident(row.residentId());
        if (named != null) {
            return List.of(named);
        }
        List<Member> namesakes = byName.getOrDefault(key(row.name()), List.of()).stream()
                .filter(member -> row.residentId() == null || !member.hasAccount())
                .toList();
        List<Member> sameReferenceMembers = namesakes.stream()
                .filter(member -> same(row.reference(), member.details().reference()))
                .toList();
        return sameReferenceMembers.isEmpty()
                ? namesakes.stream()
                        .filter(member -> fits(row, member.details()))
                        .toList()
                : sameReferenceMembers;
    }

    /// Whether a row without candidates may still mean a current member of its name, whose phone or household has
    /// changed. Namesakes are distinguished by their references, or by their households if the list has both.
    ///
    /// @param listed the ids of the members that other rows of the list mean
    public boolean hasDoubtfulNamesake(ListedMember row, Set<UUID> listed) {
        return byName.getOrDefault(key(row.name()), List.of()).stream()
                .filter(member -> member.isCurrent() && (row.residentId() == null || !member.hasAccount()))
                .filter(member -> !differ(row.reference(), member.details().reference()))
                .anyMatch(member -> !listed.contains(member.id())
                        || !differ(row.household(), member.details().household()));
    }

    private static boolean fits(ListedMember row, MemberDetails existing) {
        if (differ(row.reference(), existing.reference())) {
            return false;
        }
        return same(row.phone(), existing.phone())
                || same(row.household(), existing.household())
                || !(differ(row.phone(), existing.phone()) || differ(row.household(), existing.household()));
    }

    /// Adds a member, or changes one and makes them current. An account that was found by phone is unlinked
    /// when the phone changes, unless it has the new number too. An account that another member has is not
    /// linked, as when a couple shares a phone.
    ///
    /// @param before null for a new member
    /// @param named the resident whom the office named
    /// @param accounts resident ids by verified phone number
    public Member put(
            @Nullable Member before, MemberDetails details, @Nullable UUID named, Map<String, UUID> accounts) {
        String phone = details.phone();
        UUID phoneOwnerId = phone == null ? null : accounts.get(phone);
        Member previousLink = before == null || losesAccount(before, phone, phoneOwnerId) ? null : before;
        boolean isNamed = named != null && ofResident(named) == null;
        UUID account = isNamed ? named : phoneOwnerId;
        boolean keepsAccount = previousLink != null && previousLink.hasAccount();
        UUID linked = keepsAccount || ofResident(account) != null ? null : account;
        UUID id = before == null ? ids.get() : before.id();
        UUID fallbackResidentId = previousLink == null ? ids.get() : previousLink.residentId();
        String card = before == null ? null : before.card();
        Member after = new Member(
                id,
                programmeId,
                linked == null ? fallbackResidentId : linked,
                keepsAccount || linked != null,
                linked == null ? (previousLink != null && previousLink.linkedByPhone()) : !isNamed,
                details,
                householdId(before, details.household()),
                card == null ? cards.get() : card,
                before == null ? now : before.addedAt(),
                null);
        if (before != null) {
            unindex(before);
        }
        index(after);
        return after;
    }

    /// Whether a member's link to an account, made by phone number, must be removed because the number has
    /// changed. The link stays if that account has the new number. A removed member has no stored number, so any
    /// number counts as changed.
    private static boolean losesAccount(Member member, @Nullable String phone, @Nullable UUID phoneOwnerId) {
        return member.linkedByPhone()
                && !same(phone, member.details().phone())
                && !member.residentId().equals(phoneOwnerId);
    }

    private UUID householdId(@Nullable Member before, @Nullable String household) {
        if (household != null) {
            return households.computeIfAbsent(key(household), _ -> ids.get());
        }
        return before != null && before.details().household() == null ? before.householdId() : ids.get();
    }

    private void index(Member member) {
        MemberDetails details = member.details();
        String reference = details.reference();
        String household = details.household();
        byResident.put(member.residentId(), member);
        byName.computeIfAbsent(key(details.name()), _ -> new ArrayList<>()).add(member);
        if (reference != null) {
            byReference.put(key(reference), member);
        }
        if (household != null) {
            households.putIfAbsent(key(household), member.householdId());
        }
    }

    private void unindex(Member member) {
        String reference = member.details().reference();
        byResident.remove(member.residentId());
        Objects.requireNonNull(byName.get(key(member.details().name()))).remove(member);
        if (reference != null) {
            byReference.remove(key(reference));
        }
    }

    private static boolean same(@Nullable String one, @Nullable String other) {
        return one != null && other != null && key(one).equals(key(other));
    }

    private static boolean differ(@Nullable String one, @Nullable String other) {
        return one != null && other != null && !same(one, other);
    }

    /// Normalises text for comparison, ignoring case, spaces and the width of characters.
    static String key(String text) {
        return SPACES.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }
}
