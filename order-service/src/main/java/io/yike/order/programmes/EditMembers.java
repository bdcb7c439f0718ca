package io.yike.order.programmes;

import io.yike.kit.id.Ids;
import io.yike.kit.problem.ProblemException;
import io.yike.order.erasure.Erasures;
import io.yike.order.programmes.domain.Member;
import io.yike.order.programmes.domain.MemberDetails;
import io.yike.order.programmes.domain.Roster;
import io.yike.order.wire.Wire;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Adds, changes and removes the members of a programme.
@Component
public class EditMembers {

    /// Cards have 16 digits, so that no item's barcode is taken for one.
    private static final long LOWEST_CARD = 1_000_000_000_000_000L;

    private final Programmes programmes;
    private final Members members;
    private final Allowances allowances;
    private final Erasures erasures;
    private final MemberListener listener;
    private final Ids ids;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    EditMembers(
            Programmes programmes,
            Members members,
            Allowances allowances,
            Erasures erasures,
            MemberListener listener,
            Ids ids,
            Clock clock) {
        this.programmes = programmes;
        this.members = members;
        this.allowances = allowances;
        this.erasures = erasures;
        this.listener = listener;
        this.ids = ids;
        this.clock = clock;
    }

    /// Adds or changes one member.
    ///
    /// @param residentId null to add a member without a known id
    /// @param accounts resident ids by verified phone number
    /// @return empty if another member has the reference
    /// @throws ProblemException 422 if the resident was erased
    @Transactional
    public Optional<Member> save(
            UUID programmeId, @Nullable UUID residentId, MemberDetails details, Map<String, UUID> accounts) {
        Roster roster = lockedRoster(programmeId);
        if (residentId != null && !erasures.erasedAmong(Set.of(residentId)).isEmpty()) {
            throw Wire.refused("resident_unknown", "No such resident", "residentId");
        }
        Member before = roster.ofResident(residentId);
        if (before == null && residentId != null) {
            // A repeated or outdated request must not add the account that was just unlinked as a new member.
            before = members.findMoved(programmeId, residentId, details.name()).orElse(null);
        }
        if (residentId == null) {
            before = roster.removedAs(details);
        }
        if (roster.isTaken(details.reference(), before)) {
            return Optional.empty();
        }
        Member after = roster.put(before, details, before == null ? residentId : null, withoutErased(accounts));
        store(before, after);
        return Optional.of(after);
    }

    @Transactional
    public void remove(UUID programmeId, List<Member> removed) {
        listener.beforeRemoval(removed.stream().map(Member::id).toList());
        programmes.lockMembers(programmeId);
        members.remove(removed, clock.instant());
    }

    /// Gives a member a new card number. Returns false unless the resident is a current member.
    @Transactional
    public boolean replaceCard(UUID programmeId, UUID residentId) {
        programmes.lockMembers(programmeId);
        return members.replaceCard(programmeId, residentId, newCard());
    }

    void store(@Nullable Member before, Member after) {
        if (before == null) {
            members.add(after);
        } else if (!after.equals(before)) {
            members.change(after);
            if (!after.householdId().equals(before.householdId())) {
                allowances.moveToHousehold(after, before.householdId(), clock.instant());
            }
        }
    }

    /// Drops the accounts that identity-service has not erased yet.
    Map<String, UUID> withoutErased(Map<String, UUID> accounts) {
        Map<String, UUID> current = new HashMap<>(accounts);
        current.values().removeAll(erasures.erasedAmong(accounts.values()));
        return current;
    }

    Roster lockedRoster(UUID programmeId) {
        programmes.lockMembers(programmeId);
        return new Roster(
                programmeId,
                members.list(programmeId, Members.Filter.ALL, null, Integer.MAX_VALUE),
                ids::next,
                this::newCard,
                clock.instant());
    }

    private String newCard() {
        return Long.toString(random.nextLong(LOWEST_CARD, 10 * LOWEST_CARD));
    }
}
