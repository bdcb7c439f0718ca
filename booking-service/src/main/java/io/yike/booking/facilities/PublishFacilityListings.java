package io.yike.booking.facilities;

import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.Resource;
import io.yike.contracts.event.FacilityListed;
import io.yike.contracts.event.Point;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Publishes `FacilityListed` a few seconds after a facility changes, and once for facilities that an earlier release
/// did not publish.
///
/// Stalls and care slots are left out, because they must not count towards a circle's grade.
@Component
class PublishFacilityListings {

    private static final int BATCH_SIZE = 100;

    private final JdbcClient jdbc;
    private final Facilities facilities;
    private final Outbox outbox;
    private final TransactionTemplate transactions;
    private final Clock clock;

    PublishFacilityListings(
            JdbcClient jdbc, Facilities facilities, Outbox outbox, TransactionTemplate transactions, Clock clock) {
        this.jdbc = jdbc;
        this.facilities = facilities;
        this.outbox = outbox;
        this.transactions = transactions;
        this.clock = clock;
    }

    @Bean
    static Recurring publishDueListings(PublishFacilityListings publisher) {
        return Deadlines.every(Duration.ofSeconds(10), "list-facilities", _ -> publisher.publishDue())
                .onlyAfterChanges();
    }

    /// A facility whose listing is due, with the event's sequence number and its current numbers of rooms and items.
    private record DueListing(UUID id, long listings, int rooms, int items) {}

    private void publishDue() {
        int published = BATCH_SIZE;
        while (published == BATCH_SIZE) {
            Integer count = transactions.execute(_ -> {
                List<DueListing> due = jdbc.sql("""
                                update facility set listed = true, listings = listings + 1
                                where id in (select id from facility where not listed order by id limit :most
                                    for no key update skip locked)
                                returning id, listings,
                                    (select count(*)::int from resource r
                                        where r.facility_id = facility.id and kind = 'room' and not r.retired
                                            and :care <> all(features)) as rooms,
                                    (select count(*)::int from resource r
                                        where r.facility_id = facility.id and kind = 'items' and not r.retired
                                            and :stall <> all(features) and visit_metres is null) as items
                                """)
                        .param("most", BATCH_SIZE)
                        .param("care", Resource.CARE)
                        .param("stall", Resource.STALL)
                        .query(Row.to(row -> new DueListing(
                                row.uuid("id"), row.number("listings"), row.integer("rooms"), row.integer("items"))))
                        .list();
                due.forEach(this::publish);
                return due.size();
            });
            published = count == null ? 0 : count;
        }
    }

    private void publish(DueListing due) {
        Facility facility = facilities.find(due.id()).orElseThrow();
        outbox.append(new OutgoingEvent(
                FacilityListed.TYPE,
                due.id().toString(),
                due.listings(),
                new FacilityListed(
                                facility.id(),
                                facility.name(),
                                new Point(facility.lat(), facility.lng()),
                                WireValues.week(facility.hours()),
                                due.rooms(),
                                due.items(),
                                facility.retired() ? FacilityListed.State.GONE : FacilityListed.State.THERE)
                        .specialDays(WireValues.specialDays(
                                facility.hours(), LocalDate.ofInstant(clock.instant(), facility.zone())))
                        .secondName(facility.secondName())
                        .address(facility.address())
                        .secondAddress(facility.secondAddress())));
    }
}
