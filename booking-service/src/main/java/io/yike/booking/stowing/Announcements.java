package io.yike.booking.stowing;

import static io.yike.kit.wire.WireValues.constant;
import static io.yike.kit.wire.WireValues.word;

import io.yike.booking.stowing.domain.CellDecision.Changed;
import io.yike.booking.stowing.domain.CellEvent;
import io.yike.booking.stowing.domain.CellHold;
import io.yike.booking.stowing.domain.CellHold.Parties;
import io.yike.booking.stowing.domain.CellHold.Place;
import io.yike.booking.stowing.domain.CellUse;
import io.yike.contracts.event.CellHoldExpired;
import io.yike.contracts.event.CellHoldGranted;
import io.yike.contracts.event.CellHoldRefused;
import io.yike.contracts.event.CellHoldReleased;
import io.yike.contracts.event.CellOpened;
import io.yike.contracts.event.Point;
import io.yike.kit.event.OutgoingEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// What others are told of cells. Never a code.
final class Announcements {

    private Announcements() {}

    static List<OutgoingEvent> of(Changed changed, Instant at) {
        CellHold hold = changed.hold();
        List<OutgoingEvent> told = new ArrayList<>();
        for (CellEvent event : changed.events()) {
            long sequence = hold.version() - changed.events().size() + told.size() + 1;
            told.add(
                    switch (event) {
                        case CellEvent.Granted _ -> told(CellHoldGranted.TYPE, hold, sequence, granted(hold, at));
                        case CellEvent.Opened(CellUse use) ->
                            told(CellOpened.TYPE, hold, sequence, opened(hold, use, at));
                        case CellEvent.Expired _ -> told(CellHoldExpired.TYPE, hold, sequence, expired(hold, at));
                        case CellEvent.Released(var outcome) ->
                            told(CellHoldReleased.TYPE, hold, sequence, released(hold, word(outcome), at));
                    });
        }
        return told;
    }

    private static OutgoingEvent told(String type, CellHold hold, long sequence, Object fact) {
        return new OutgoingEvent(type, hold.id().toString(), sequence, fact);
    }

    private static CellHoldGranted granted(CellHold hold, Instant at) {
        Parties parties = hold.parties();
        Place place = hold.place();
        return new CellHoldGranted(
                hold.id(),
                constant(CellHoldGranted.Purpose.class, parties.purpose()),
                parties.orderId(),
                parties.fleetId(),
                parties.platformId(),
                parties.residentId(),
                place.facilityId(),
                place.facilityName(),
                new Point(place.lat(), place.lng()),
                place.label(),
                constant(CellHoldGranted.Size.class, word(place.size())),
                hold.state().findEnd().orElseThrow(),
                at);
    }

    private static CellOpened opened(CellHold hold, CellUse use, Instant at) {
        Parties parties = hold.parties();
        Place place = hold.place();
        return new CellOpened(
                hold.id(),
                constant(CellOpened.Purpose.class, parties.purpose()),
                parties.orderId(),
                parties.fleetId(),
                parties.platformId(),
                parties.residentId(),
                place.facilityId(),
                place.facilityName(),
                new Point(place.lat(), place.lng()),
                place.label(),
                constant(CellOpened.Size.class, word(place.size())),
                constant(CellOpened.Use.class, word(use)),
                use == CellUse.DROP ? hold.state().findEnd().orElse(null) : null,
                at);
    }

    private static CellHoldExpired expired(CellHold hold, Instant at) {
        Parties parties = hold.parties();
        Place place = hold.place();
        return new CellHoldExpired(
                hold.id(),
                constant(CellHoldExpired.Purpose.class, parties.purpose()),
                parties.orderId(),
                parties.fleetId(),
                parties.platformId(),
                parties.residentId(),
                place.facilityId(),
                place.facilityName(),
                new Point(place.lat(), place.lng()),
                place.label(),
                constant(CellHoldExpired.Size.class, word(place.size())),
                at);
    }

    private static CellHoldReleased released(CellHold hold, String outcome, Instant at) {
        Parties parties = hold.parties();
        Place place = hold.place();
        return new CellHoldReleased(
                hold.id(),
                constant(CellHoldReleased.Purpose.class, parties.purpose()),
                parties.orderId(),
                parties.fleetId(),
                parties.platformId(),
                parties.residentId(),
                place.facilityId(),
                place.facilityName(),
                new Point(place.lat(), place.lng()),
                place.label(),
                constant(CellHoldReleased.Size.class, word(place.size())),
                constant(CellHoldReleased.Reason.class, outcome),
                at);
    }

    static OutgoingEvent refused(HoldCell.Wish wish, HoldCell.NotGranted refused, Instant at) {
        return new OutgoingEvent(
                CellHoldRefused.TYPE,
                wish.holdId().toString(),
                1,
                new CellHoldRefused(
                        wish.holdId(),
                        wish.orderId(),
                        wish.platformId(),
                        wish.residentId(),
                        wish.facilityId(),
                        constant(CellHoldRefused.Reason.class, word(refused.why())),
                        refused.alternatives().stream()
                                .map(locker -> new CellHoldRefused.Alternative(
                                        locker.facilityId(), locker.name(), locker.metres()))
                                .toList(),
                        at));
    }
}
