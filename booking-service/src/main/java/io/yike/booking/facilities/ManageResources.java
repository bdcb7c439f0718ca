package io.yike.booking.facilities;

import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.Kind;
import io.yike.booking.facilities.domain.Resource;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.id.Ids;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Creates and edits rooms and items. An edit changes existing bookings only if it closes their time or retires the
/// resource.
@Component
public class ManageResources {

    /// The deadline that sends the codes of existing bookings to a resource's new lock.
    public static final String LOCK_CHANGED = "resource-lock-changed";

    /// The delay before codes are sent to a new lock. It lets concurrent confirmations that read the old lock id
    /// commit first.
    private static final Duration RESEND_AFTER = Duration.ofSeconds(5);

    private final Resources resources;
    private final WaitingListOffers waitingListOffers;
    private final Closures closures;
    private final Deadlines deadlines;
    private final Ids ids;
    private final Clock clock;

    ManageResources(
            Resources resources,
            WaitingListOffers waitingListOffers,
            Closures closures,
            Deadlines deadlines,
            Ids ids,
            Clock clock) {
        this.resources = resources;
        this.waitingListOffers = waitingListOffers;
        this.deadlines = deadlines;
        this.closures = closures;
        this.ids = ids;
        this.clock = clock;
    }

    /// The outcome of the request.
    public sealed interface Creation {

        record Created(Resource resource) implements Creation {}

        record Denied(ParentRefusal why) implements Creation {}
    }

    /// The reason why a resource cannot become a part of the requested parent room.
    public enum ParentRefusal {
        PARENT_UNKNOWN,
        PARENT_NOT_A_ROOM,
        PARENT_HAS_BOOKINGS
    }

    @Transactional
    public Creation create(Facility facility, Kind kind, @Nullable UUID parentId, Resource.Profile profile) {
        return create(facility, kind, parentId, profile, new HashSet<>());
    }

    /// Creates one of many resources. Checking a hall locks all its parts, so it is done once for each hall.
    ///
    /// @param checkedHalls the rooms that this transaction has found free to gain parts; added to here
    @Transactional(propagation = Propagation.MANDATORY)
    public Creation create(
            Facility facility, Kind kind, @Nullable UUID parentId, Resource.Profile profile, Set<UUID> checkedHalls) {
        Instant now = clock.instant();
        if (parentId != null) {
            resources.lockInventory(facility.id());
            Optional<ParentRefusal> refusal = findRefusal(facility.id(), kind, parentId, checkedHalls);
            if (refusal.isPresent()) {
                return new Creation.Denied(refusal.get());
            }
        }
        Resource resource =
                new Resource(ids.next(), facility.id(), kind, parentId, profile, false, List.of(), List.of(), 1, now);
        resources.add(resource);
        if (parentId != null) {
            resources.updateOwnUnit(parentId);
        }
        return new Creation.Created(resource);
    }

    /// A booking of a hall claims the parts that the hall had then, so its parts cannot change while it is booked.
    private Optional<ParentRefusal> findRefusal(UUID facilityId, Kind kind, UUID parentId, Set<UUID> checkedHalls) {
        if (kind == Kind.ROOM && checkedHalls.contains(parentId)) {
            return Optional.empty();
        }
        Optional<Resource> parent =
                resources.find(parentId).filter(it -> it.facilityId().equals(facilityId));
        if (parent.isEmpty()) {
            return Optional.of(ParentRefusal.PARENT_UNKNOWN);
        }
        if (kind != Kind.ROOM || parent.get().kind() != Kind.ROOM) {
            return Optional.of(ParentRefusal.PARENT_NOT_A_ROOM);
        }
        if (resources.lockAndCheckBooked(parentId, clock.instant())) {
            return Optional.of(ParentRefusal.PARENT_HAS_BOOKINGS);
        }
        checkedHalls.add(parentId);
        return Optional.empty();
    }

    /// Checks whether a room can leave its hall and join another, and keeps that true until the transaction ends.
    ///
    /// @param parentId null for none
    @Transactional(propagation = Propagation.MANDATORY)
    public Optional<ParentRefusal> checkNewParent(Resource room, @Nullable UUID parentId) {
        if (Objects.equals(room.parentId(), parentId)) {
            return Optional.empty();
        }
        resources.lockInventory(room.facilityId());
        waitingListOffers.lockForOffers(room.facilityId());
        for (UUID above = parentId; above != null; ) {
            if (above.equals(room.id())) {
                return Optional.of(ParentRefusal.PARENT_UNKNOWN);
            }
            above = resources.find(above).map(Resource::parentId).orElse(null);
        }
        return Stream.of(parentId, room.parentId())
                .filter(Objects::nonNull)
                .flatMap(hall -> findRefusal(room.facilityId(), room.kind(), hall, new HashSet<>()).stream())
                .findFirst();
    }

    /// The result of [#moveAndEdit].
    public sealed interface ResourceEdit {

        record Saved(Resource resource) implements ResourceEdit {}

        /// A concurrent edit has changed the version.
        record Stale() implements ResourceEdit {}

        record ParentRefused(ParentRefusal refusal) implements ResourceEdit {}
    }

    /// Like [#edit], but first checks the parent.
    @Transactional
    public ResourceEdit moveAndEdit(
            Resource previous, @Nullable UUID parentId, Resource.Profile profile, boolean retired, int cancelsAtMost) {
        return checkNewParent(previous, parentId)
                .<ResourceEdit>map(ResourceEdit.ParentRefused::new)
                .or(() -> edit(previous, parentId, profile, retired, cancelsAtMost)
                        .map(ResourceEdit.Saved::new))
                .orElseGet(ResourceEdit.Stale::new);
    }

    /// Saves an edit, and offers any time that it frees to the waiting list. Returns empty if a concurrent edit has
    /// changed the version.
    ///
    /// @param parentId the current one, or one that [#checkNewParent] has accepted in this transaction
    /// @param cancelsAtMost see [Closures#save]
    @Transactional
    public Optional<Resource> edit(
            Resource previous, @Nullable UUID parentId, Resource.Profile profile, boolean retired, int cancelsAtMost) {
        Resource edited = new Resource(
                previous.id(),
                previous.facilityId(),
                previous.kind(),
                parentId,
                profile,
                retired,
                previous.units(),
                previous.parts(),
                previous.version() + 1,
                previous.createdAt());
        boolean isSaved;
        boolean endsBookings = retired && !previous.retired();
        boolean keepsTimes = profile.blackouts().equals(previous.profile().blackouts())
                && (profile.hours() == null
                        || profile.hours().equals(previous.profile().hours()));
        if (keepsTimes && !endsBookings) {
            waitingListOffers.lockForOffers(previous.facilityId());
            isSaved = resources.save(edited);
        } else {
            isSaved = closures.save(previous.facilityId(), cancelsAtMost, () -> resources.save(edited));
        }
        if (!isSaved) {
            return Optional.empty();
        }
        if (!Objects.equals(previous.parentId(), parentId)) {
            Stream.of(previous.parentId(), parentId).filter(Objects::nonNull).forEach(resources::updateOwnUnit);
        }
        if (!Objects.equals(previous.profile().lockId(), profile.lockId())) {
            deadlines.set(
                    LOCK_CHANGED, previous.id().toString(), clock.instant().plus(RESEND_AFTER));
        }
        waitingListOffers.offerFreeTimes(previous.facilityId());
        return Optional.of(edited);
    }
}
