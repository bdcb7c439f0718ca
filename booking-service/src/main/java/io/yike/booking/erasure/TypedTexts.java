package io.yike.booking.erasure;

import io.yike.contracts.event.BookingWorkerDeparted;
import io.yike.contracts.event.PhotoReleasedByBooking;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.event.PublishedEventLog;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.jdbc.Row;
import io.yike.kit.retention.ErasedText;
import io.yike.payments.ledger.Adjustments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Erases the copies of an erased resident's data outside the booking tables: the reasons for adjustments, stored
/// responses and events, and the photos in dispatch-service.
@Component
public class TypedTexts {

    private final JdbcClient jdbc;
    private final Adjustments adjustments;
    private final Idempotency idempotency;
    private final Outbox outbox;
    private final PublishedEventLog publishedEvents;
    private final TransactionTemplate transactions;

    TypedTexts(
            JdbcClient jdbc,
            Idempotency idempotency,
            Outbox outbox,
            PublishedEventLog publishedEvents,
            TransactionTemplate transactions) {
        this.jdbc = jdbc;
        this.adjustments = new Adjustments(jdbc);
        this.idempotency = idempotency;
        this.outbox = outbox;
        this.publishedEvents = publishedEvents;
        this.transactions = transactions;
    }

    @Bean
    Recurring eraseTypedTextsJob() {
        return Deadlines.every(Duration.ofDays(1), "erase-typed-texts", _ -> eraseLeftovers());
    }

    /// Erases them in the caller's transaction. Call it while the bookings still have the resident's id.
    void erase(UUID residentId) {
        // A keeper may attach one of the facility's own pictures, which must stay.
        jdbc.sql("""
                        select photo_id, bool_or(by_staff) as by_staff
                        from damage join booking on booking.id = damage.booking_id, unnest(damage.photo_ids) photo_id
                        where resident_id = :id
                            and not exists (select from resource where resource.photo_ids @> array[photo_id])
                        group by photo_id
                        """)
                .param("id", residentId)
                .query(Row.to(row -> new PhotoReleasedByBooking(row.uuid("photo_id"), row.flag("by_staff"))))
                .list()
                .forEach(photo -> outbox.append(new OutgoingEvent(
                        PhotoReleasedByBooking.TYPE, photo.photoId().toString(), 1, photo)));
        List<UUID> bookings = jdbc.sql("select id from booking where resident_id = :id")
                .param("id", residentId)
                .query(Row.to(row -> row.uuid("id")))
                .list();
        publishedEvents.replaceText(
                BookingWorkerDeparted.TYPE, "bookingId", bookings, "workerName", ErasedText.PLACEHOLDER);
        var mentioned = new ArrayList<>(bookings);
        mentioned.add(residentId);
        mentioned.addAll(adjustments.eraseReasons(bookings));
        idempotency.eraseResponses(mentioned);
    }

    /// Erases the notes on corrections and the reasons for adjustments that an earlier release left, or that staff
    /// have typed since the erasure.
    public void eraseLeftovers() {
        jdbc.sql("""
                        update booking_correction set note = null
                        where note is not null
                            and exists (select from booking where booking.id = booking_id and booked_by = 'nobody')
                        """).update();
        transactions.executeWithoutResult(_ -> adjustments.eraseReasons(jdbc.sql("""
                        select booking.id from ledger_adjustment join booking on booking.id = subject_id
                        where booked_by = 'nobody' and ledger_adjustment.reason <> :erased
                        """)
                .param("erased", ErasedText.PLACEHOLDER)
                .query(Row.to(row -> row.uuid("id")))
                .list()));
    }
}
