package io.yike.booking.reserving;

import io.yike.booking.reserving.domain.AsBooked;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.CorrectionKind;
import io.yike.contracts.event.BookingCorrected;
import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.Row;
import io.yike.kit.json.StoredJson;
import io.yike.kit.wire.WireValues;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Stores what staff corrected, and publishes it so that the resident is notified. Publishing raises the booking's
/// version, so the caller must read the locked booking again before it saves a decision.
@Repository
public class Corrections {

    /// One correction, with its actor and reason.
    ///
    /// @param otherBookingId the booking that continues this one, or that this one continues
    /// @param formerStart the start before the booking was lent early
    /// @param asBooked the booking before fewer units were handed out; null in a correction of release 0.5.0
    public record Correction(
            UUID id,
            CorrectionKind kind,
            @Nullable String note,
            @Nullable UUID otherBookingId,
            @Nullable Instant formerStart,
            @Nullable AsBooked asBooked,
            String actor,
            Instant at) {}

    private final JdbcClient jdbc;
    private final BookingNotices notices;
    private final Ids ids;
    private final Clock clock;
    private final JsonMapper json;

    Corrections(JdbcClient jdbc, BookingNotices notices, Ids ids, Clock clock, JsonMapper json) {
        this.jdbc = jdbc;
        this.notices = notices;
        this.ids = ids;
        this.clock = clock;
        this.json = json;
    }

    public void add(Booking booking, CorrectionKind kind, String actor) {
        add(booking, kind, actor, null, null);
    }

    /// Stores and publishes a correction.
    ///
    /// @param booking as it was before the correction
    public void add(
            Booking booking, CorrectionKind kind, String actor, @Nullable String note, @Nullable UUID otherBookingId) {
        UUID id = ids.next();
        jdbc.sql("""
                        insert into booking_correction (id, booking_id, kind, note, other_booking_id, former_start, as_booked,
                            actor, at)
                        values (:id, :bookingId, :kind, :note, :otherId::uuid, :formerStart::timestamptz, :asBooked::jsonb,
                            :actor, :at)
                        """)
                .param("id", id)
                .param("bookingId", booking.id())
                .param("kind", WireValues.wireValue(kind))
                .param("note", note)
                .param("otherId", otherBookingId)
                .param(
                        "formerStart",
                        kind == CorrectionKind.LENT_EARLY
                                ? Row.utc(booking.span().start())
                                : null)
                .param(
                        "asBooked",
                        kind == CorrectionKind.FEWER_UNITS ? json.writeValueAsString(AsBooked.of(booking)) : null)
                .param("actor", actor)
                .param("at", Row.utc(clock.instant()))
                .update();
        // The booking that is continued announces the correction.
        if (kind != CorrectionKind.CONTINUES) {
            notices.publishCorrected(booking.id(), BookingCorrected.Reason.valueOf(kind.name()), id);
        }
    }

    /// Returns a booking's corrections, oldest first.
    public List<Correction> of(UUID bookingId) {
        return jdbc.sql("select * from booking_correction where booking_id = :id order by at, id")
                .param("id", bookingId)
                .query(Row.to(row -> new Correction(
                        row.uuid("id"),
                        WireValues.constant(CorrectionKind.class, row.text("kind")),
                        row.findText("note").orElse(null),
                        row.findUuid("other_booking_id").orElse(null),
                        row.findInstant("former_start").orElse(null),
                        row.findText("as_booked")
                                .map(text -> StoredJson.read(json, text, AsBooked.class))
                                .orElse(null),
                        row.text("actor"),
                        row.instant("at"))))
                .list();
    }
}
