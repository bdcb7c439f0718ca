package io.yike.order.rounds;

import io.yike.kit.id.Ids;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.order.erasure.Erasures;
import io.yike.order.parties.HandoverListener;
import io.yike.order.rounds.domain.Organiser;
import io.yike.order.rounds.domain.PickupPoint;
import io.yike.order.wire.Wire;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Creates, edits and retires pickup points, and changes their organisers.
@Component
public class ChangePickupPoint implements HandoverListener {

    private static final Duration INVITATION_LIFETIME = Duration.ofDays(7);
    private static final int TOKEN_BYTES = 32;

    private final PickupPoints points;
    private final Erasures erasures;
    private final Ids ids;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    ChangePickupPoint(PickupPoints points, Erasures erasures, Ids ids, Clock clock) {
        this.points = points;
        this.erasures = erasures;
        this.ids = ids;
        this.clock = clock;
    }

    /// The secret of a link that works once.
    public record Invitation(String token, Instant expiresAt) {

        @Override
        public String toString() {
            return "Invitation[…]";
        }
    }

    public UUID create(UUID storeId, PickupPoint.Terms terms) {
        UUID id = ids.next();
        points.add(id, storeId, terms, clock.instant());
        return id;
    }

    /// Saves new terms. Terms that are saved already, as after a retry, are not stale.
    ///
    /// @param wasRead tests whether the caller has read a given version
    @Transactional
    public void edit(UUID id, PickupPoint.Terms terms, LongPredicate wasRead) {
        PickupPoint point = lockInUse(id);
        if (terms.equals(point.terms())) {
            return;
        }
        if (!wasRead.test(point.version())) {
            throw new ProblemException(Problem.stale("pickup point"));
        }
        points.save(id, terms);
    }

    @Transactional
    public void retire(UUID id) {
        PickupPoint point = points.findLocked(id).orElseThrow();
        if (points.isInUse(id, clock.instant())) {
            throw new ProblemException(Problem.conflict("point_in_use", "The pickup point has open rounds or bags"));
        }
        endOrganiser(point);
        points.saveInvitation(id, null, null);
        points.retire(id, clock.instant());
    }

    @Transactional
    public Invitation invite(UUID id) {
        var _ = lockInUse(id);
        byte[] secret = new byte[TOKEN_BYTES];
        random.nextBytes(secret);
        var invitation = new Invitation(
                Base64.getUrlEncoder().withoutPadding().encodeToString(secret),
                clock.instant().plus(INVITATION_LIFETIME));
        points.saveInvitation(id, invitation.token(), invitation.expiresAt());
        return invitation;
    }

    @Override
    public void afterHandover(UUID storeId, Instant at) {
        points.revokeInvitations(storeId, at.plus(INVITATION_LIFETIME));
    }

    /// Returns the point of an invitation that this resident can accept, or has accepted.
    ///
    /// @throws ProblemException 422 for any other token
    public PickupPoint invitedTo(UUID id, String token, UUID residentId) {
        return points.findByToken(id, token)
                .filter(point -> {
                    Instant until = point.invitedUntil();
                    return until == null
                            ? point.isOrganisedByAnyOf(Set.of(residentId))
                            : clock.instant().isBefore(until);
                })
                .filter(_ -> erasures.erasedAmong(Set.of(residentId)).isEmpty())
                .orElseThrow(() -> Wire.refused("invitation_unknown", "The invitation is not valid", "token"));
    }

    /// Makes the resident the organiser. Repeating it changes nothing.
    ///
    /// @param directions null keeps those that name no other organiser's door
    @Transactional
    public void accept(UUID id, String token, UUID residentId, String name, @Nullable String directions) {
        erasures.lock(residentId);
        var _ = points.findLocked(id);
        PickupPoint point = invitedTo(id, token, residentId);
        if (point.invitedUntil() == null) {
            return;
        }
        points.saveInvitation(id, token, null);
        if (!point.isOrganisedByAnyOf(Set.of(residentId))) {
            endOrganiser(point);
            points.addOrganiser(id, new Organiser(ids.next(), residentId, name, clock.instant(), null));
        }
        if (directions != null) {
            points.save(id, point.terms().withDirections(directions));
        }
    }

    /// Removes the organiser for the store, and withdraws an unused invitation.
    @Transactional
    public void removeOrganiser(UUID id) {
        endOrganiser(points.findLocked(id).orElseThrow());
        points.saveInvitation(id, null, null);
    }

    /// Removes the organiser if it is one of these residents. An invitation to a successor stays.
    @Transactional
    public void leave(UUID id, Set<UUID> residentIds) {
        points.findLocked(id)
                .filter(point -> point.isOrganisedByAnyOf(residentIds))
                .ifPresent(this::endOrganiser);
    }

    private void endOrganiser(PickupPoint point) {
        if (point.organiser() != null) {
            points.endOrganiser(point.id(), clock.instant());
            points.save(point.id(), point.terms().withDirections(null));
        }
    }

    private PickupPoint lockInUse(UUID id) {
        return points.findLocked(id)
                .filter(point -> !point.isRetired())
                .orElseThrow(() ->
                        new ProblemException(Problem.conflict("pickup_point_retired", "The pickup point is retired")));
    }
}
