package io.yike.recycling.erasure;

import io.yike.contracts.event.ResidentForgottenByRecycling;
import io.yike.kit.deadline.DeadlineHandler;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.recycling.credit.Credits;
import io.yike.recycling.pickups.CancelPickup;
import io.yike.recycling.pickups.Pickups;
import io.yike.recycling.pickups.domain.Actor;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Erases a resident's personal data. order-service requests it when the resident has nothing in progress. Pickups that
/// began since are cancelled on their usual terms if possible; otherwise the erasure waits for them. The resident can
/// start nothing new.
@Component
public class EraseResident implements DeadlineHandler {

    private static final String KIND = "forget-resident";
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    private final PersonalData personalData;
    private final Credits credits;
    private final Pickups pickups;
    private final CancelPickup cancelPickup;
    private final Deadlines deadlines;
    private final Outbox outbox;
    private final Clock clock;
    private final TypedTexts typedTexts;

    EraseResident(
            PersonalData personalData,
            Credits credits,
            Pickups pickups,
            CancelPickup cancelPickup,
            Deadlines deadlines,
            Outbox outbox,
            Clock clock,
            TypedTexts typedTexts) {
        this.personalData = personalData;
        this.credits = credits;
        this.pickups = pickups;
        this.cancelPickup = cancelPickup;
        this.deadlines = deadlines;
        this.outbox = outbox;
        this.clock = clock;
        this.typedTexts = typedTexts;
    }

    /// Closes the resident's account in the caller's transaction, and schedules the rest for a separate one.
    public void begin(UUID residentId, UUID erasureId) {
        Instant now = clock.instant();
        credits.close(residentId, now);
        deadlines.set(KIND, residentId + "/" + erasureId, now);
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public void on(String id, Instant now) {
        int slash = id.indexOf('/');
        UUID residentId = UUID.fromString(id.substring(0, slash));
        String erasureId = id.substring(slash + 1);
        personalData.lockPickupsUnderWay(residentId).forEach(this::cancel);
        if (!personalData.listUnderWay(residentId).isEmpty()) {
            deadlines.set(KIND, id, now.plus(RETRY_INTERVAL));
            return;
        }
        typedTexts.erase(residentId);
        personalData.erase(residentId);
        outbox.append(new OutgoingEvent(
                ResidentForgottenByRecycling.TYPE,
                erasureId,
                1,
                new ResidentForgottenByRecycling(UUID.fromString(erasureId), now)));
    }

    /// Cancels a pickup on its current terms. That is refused once the slot has started, and the erasure then
    /// waits.
    private void cancel(UUID pickupId) {
        pickups.find(pickupId)
                .ifPresent(pickup -> cancelPickup.cancel(pickupId, null, Actor.resident(pickup.residentId()), null));
    }
}
