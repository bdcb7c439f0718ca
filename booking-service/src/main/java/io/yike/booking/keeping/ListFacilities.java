package io.yike.booking.keeping;

import io.yike.booking.keeping.domain.Facility;
import io.yike.booking.keeping.domain.Resource;
import io.yike.contracts.event.FacilityListed;
import io.yike.contracts.event.Point;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Tells what facilities are, a few seconds after any of it has changed; and once what an earlier release left untold.
@Component
class ListFacilities {

    private static final int AT_ONCE = 100;

    private final JdbcClient jdbc;
    private final Facilities facilities;
    private final Outbox outbox;
    private final TransactionTemplate transactions;

    ListFacilities(JdbcClient jdbc, Facilities facilities, Outbox outbox, TransactionTemplate transactions) {
        this.jdbc = jdbc;
        this.facilities = facilities;
        this.outbox = outbox;
        this.transactions = transactions;
    }

    @Bean
    static Recurring tellUntoldFacilities(ListFacilities list) {
        return Deadlines.every(Duration.ofSeconds(10), "list-facilities", _ -> list.tellUntold());
    }

    /// How often a facility has told what it is, and what it has now.
    private record Untold(UUID id, long listings, int rooms, int items) {}

    private void tellUntold() {
        int told = AT_ONCE;
        while (told == AT_ONCE) {
            Integer some = transactions.execute(_ -> {
                List<Untold> untold = jdbc.sql("""
                                update facility set listed = true, listings = listings + 1
                                where id in (select id from facility where not listed order by id limit :most
                                    for no key update skip locked)
                                returning id, listings,
                                    (select count(*)::int from resource r
                                        where r.facility_id = facility.id and kind = 'room' and not r.retired
                                            and :care <> all(features)) as rooms,
                                    (select count(*)::int from resource r
                                        where r.facility_id = facility.id and kind = 'items' and not r.retired
                                            and :stall <> all(features)) as items
                                """)
                        .param("most", AT_ONCE)
                        .param("care", Resource.CARE)
                        .param("stall", Resource.STALL)
                        .query(Row.to(row -> new Untold(
                                row.uuid("id"), row.number("listings"), row.integer("rooms"), row.integer("items"))))
                        .list();
                untold.forEach(this::tell);
                return untold.size();
            });
            told = some == null ? 0 : some;
        }
    }

    private void tell(Untold untold) {
        Facility facility = facilities.find(untold.id()).orElseThrow();
        outbox.append(new OutgoingEvent(
                FacilityListed.TYPE,
                untold.id().toString(),
                untold.listings(),
                new FacilityListed(
                                facility.id(),
                                facility.name(),
                                new Point(facility.lat(), facility.lng()),
                                WireValues.week(facility.hours()),
                                untold.rooms(),
                                untold.items(),
                                facility.retired() ? FacilityListed.State.GONE : FacilityListed.State.THERE)
                        .address(facility.address())));
    }
}
