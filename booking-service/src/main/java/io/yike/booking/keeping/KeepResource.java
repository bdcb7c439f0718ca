package io.yike.booking.keeping;

import io.yike.booking.keeping.domain.Facility;
import io.yike.booking.keeping.domain.Kind;
import io.yike.booking.keeping.domain.Resource;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.id.Ids;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// What is laid down about rooms and items. Bookings that were made before stay as they are.
@Component
public class KeepResource {

    /// The deadline that sends the codes of existing bookings to a resource's new lock.
    public static final String LOCK_CHANGED = "resource-lock-changed";

    /// Lets confirmations commit that still read the former lock id.
    private static final Duration RESEND_AFTER = Duration.ofSeconds(5);

    private final Resources resources;
    private final WhoWaits whoWaits;
    private final Deadlines deadlines;
    private final Ids ids;
    private final Clock clock;

    KeepResource(Resources resources, WhoWaits whoWaits, Deadlines deadlines, Ids ids, Clock clock) {
        this.resources = resources;
        this.whoWaits = whoWaits;
        this.deadlines = deadlines;
        this.ids = ids;
        this.clock = clock;
    }

    /// What became of it.
    public sealed interface Creation {

        record Created(Resource resource) implements Creation {}

        record Denied(ParentRefusal why) implements Creation {}
    }

    /// Why a room gets no such part.
    public enum ParentRefusal {
        PARENT_UNKNOWN,
        PARENT_NOT_A_ROOM,
        PARENT_HAS_BOOKINGS
    }

    @Transactional
    public Creation create(Facility facility, Kind kind, @Nullable UUID parentId, Resource.Profile profile) {
        Instant now = clock.instant();
        if (parentId != null) {
            Optional<Resource> parent =
                    resources.find(parentId).filter(it -> it.facilityId().equals(facility.id()));
            if (parent.isEmpty()) {
                return new Creation.Denied(ParentRefusal.PARENT_UNKNOWN);
            }
            if (kind != Kind.ROOM || parent.get().kind() != Kind.ROOM) {
                return new Creation.Denied(ParentRefusal.PARENT_NOT_A_ROOM);
            }
            if (!resources.divide(parentId, now)) {
                return new Creation.Denied(ParentRefusal.PARENT_HAS_BOOKINGS);
            }
        }
        Resource resource =
                new Resource(ids.next(), facility.id(), kind, parentId, profile, false, List.of(), List.of(), 1, now);
        resources.add(resource);
        return new Creation.Created(resource);
    }

    /// Replaces what is said about it, and asks those who wait; empty if somebody else did so since that version.
    @Transactional
    public Optional<Resource> edit(Resource former, Resource.Profile profile, boolean retired) {
        Resource edited = new Resource(
                former.id(),
                former.facilityId(),
                former.kind(),
                former.parentId(),
                profile,
                retired,
                former.units(),
                former.parts(),
                former.version() + 1,
                former.createdAt());
        whoWaits.prepare(former.facilityId());
        if (!resources.save(edited)) {
            return Optional.empty();
        }
        if (!Objects.equals(former.profile().lockId(), profile.lockId())) {
            deadlines.set(LOCK_CHANGED, former.id().toString(), clock.instant().plus(RESEND_AFTER));
        }
        whoWaits.ask(former.facilityId());
        return Optional.of(edited);
    }
}
