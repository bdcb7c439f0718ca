package io.yike.recycling.collecting.adapter;

import io.yike.contracts.recycling.model.CrewNoticeJson;
import io.yike.contracts.recycling.model.StopOutcomeJson;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.CrewNotices;
import io.yike.recycling.collecting.Stops;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.collecting.domain.CrewNotice;
import io.yike.recycling.collecting.domain.Stop;
import io.yike.recycling.pickups.PickupCharges;
import io.yike.recycling.pickups.Pickups;
import io.yike.recycling.pickups.domain.Line;
import io.yike.recycling.points.Points;
import io.yike.recycling.wire.Wire;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/// Maps a crew's notices to their API type, with the current facts of their stops.
@Component
class NoticeViews {

    private final CrewNotices notices;
    private final Stops stops;
    private final Points points;
    private final Pickups pickups;
    private final PickupCharges charges;
    private final RecyclingSettings settings;

    NoticeViews(
            CrewNotices notices,
            Stops stops,
            Points points,
            Pickups pickups,
            PickupCharges charges,
            RecyclingSettings settings) {
        this.notices = notices;
        this.stops = stops;
        this.points = points;
        this.pickups = pickups;
        this.charges = charges;
        this.settings = settings;
    }

    /// Lists the notices that matter in that day's shift.
    List<CrewNoticeJson> list(Crew crew, LocalDate day) {
        Predicate<Instant> isInShift = at -> !crew.day(at, settings.zone()).isBefore(day);
        return notices.list(crew.id()).stream()
                .filter(notice -> notice.kind().outlastsShift() || isInShift.test(notice.at()))
                .map(notice -> json(notice, isInShift))
                .toList();
    }

    private CrewNoticeJson json(CrewNotice notice, Predicate<Instant> isInShift) {
        Long amount = notice.amount();
        var json = new CrewNoticeJson(
                        notice.id(),
                        WireValues.wireValue(notice.kind()),
                        notice.byResident(),
                        WireValues.time(notice.at()))
                .reason(notice.reason())
                .weightGrams(notice.grams())
                .amount(amount == null ? null : Wire.money(new Money(amount, settings.currency())));
        Optional.ofNullable(notice.stopId()).flatMap(stops::findStop).ifPresent(stop -> {
            addName(json.jobId(stop.jobId()), stop, isInShift.test(stop.plannedAt()));
            if (notice.kind() == CrewNotice.Kind.STOP_FINISHED || notice.kind() == CrewNotice.Kind.STOP_CORRECTED) {
                addReport(json, stop);
            }
        });
        return json;
    }

    /// A crew needs residents' addresses only for the current shift.
    private void addName(CrewNoticeJson json, Stop stop, boolean showsAddress) {
        Optional.ofNullable(stop.pointId())
                .flatMap(points::find)
                .ifPresent(point -> json.name(point.name()).secondName(point.secondName()));
        Optional.ofNullable(stop.pickupId()).flatMap(pickups::find).ifPresent(pickup -> {
            if (showsAddress) {
                json.name(pickup.addressDetails().address());
            } else {
                Line first = pickup.lines().getFirst();
                json.name(first.name()).secondName(first.secondName());
            }
        });
    }

    private void addReport(CrewNoticeJson json, Stop stop) {
        json.outcome(StopOutcomeJson.fromValue(WireValues.wireValue(Objects.requireNonNull(stop.outcome()))))
                .weightGrams(stop.grams());
        Optional.ofNullable(stop.pickupId())
                .map(id -> charges.of(List.of(id)).get(id))
                .ifPresent(charged -> json.cash(Wire.money(charged.cash())));
    }
}
