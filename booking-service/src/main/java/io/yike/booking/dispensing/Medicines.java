package io.yike.booking.dispensing;

import io.yike.contracts.event.MedicineGiven;
import io.yike.contracts.event.MedicineRecalled;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.util.Assert;

/// Stores medicines, their lots and their dispensings. The database refuses to dispense expired, recalled or missing
/// stock.
@Repository
class Medicines {

    /// A record that a resident received some pieces of a medicine.
    public record Dispensing(
            UUID id,
            UUID medicineId,
            String medicineName,
            @Nullable String medicineSecondName,
            UUID residentId,
            int quantity,
            List<DispensedLot> parts,
            Instant at,
            LocalDate day,
            String actor) {

        public Dispensing {
            parts = List.copyOf(parts);
        }
    }

    /// The number of pieces that a dispensing took from one lot.
    public record DispensedLot(UUID lotId, String code, int quantity) {

        static DispensedLot of(LotAllocation.Part part) {
            return new DispensedLot(part.lot().id(), part.lot().code(), part.quantity());
        }
    }

    private static final String LOCK_CLAUSE = " for no key update";

    private static final String DISPENSINGS = """
            select dispensing.*, day::text as on_day, medicine.name as medicine_name,
                medicine.second_name as medicine_second_name,
                (select json_agg(json_build_object('id', lot.id, 'code', lot.code, 'quantity', dispensed.quantity)
                        order by lot.expires_on, lot.id)
                    from dispensed join lot on lot.id = dispensed.lot_id
                    where dispensed.dispensing_id = dispensing.id) as parts
            from dispensing join medicine on medicine.id = dispensing.medicine_id
            """;

    private static final String LOTS = "select *, expires_on::text as expiry from lot ";

    private final JdbcClient jdbc;
    private final Outbox outbox;

    Medicines(JdbcClient jdbc, Outbox outbox) {
        this.jdbc = jdbc;
        this.outbox = outbox;
    }

    public Optional<Medicine> find(UUID medicineId) {
        return find(medicineId, "");
    }

    /// Finds the medicine and locks it until the transaction ends, which blocks concurrent dispensing.
    public Optional<Medicine> findLocked(UUID medicineId) {
        return find(medicineId, LOCK_CLAUSE);
    }

    private Optional<Medicine> find(UUID medicineId, String lockClause) {
        return jdbc.sql("select * from medicine where id = :id" + lockClause)
                .param("id", medicineId)
                .query(Row.to(Medicines::medicine))
                .optional();
    }

    /// Returns all rows of this repository that belong to the facility, ordered by name.
    public List<Medicine> list(UUID facilityId) {
        return jdbc.sql(
                        "select * from medicine where facility_id = :id order by lower(normalize(name, nfd) collate pg_c_utf8), id")
                .param("id", facilityId)
                .query(Row.to(Medicines::medicine))
                .list();
    }

    public void add(Medicine medicine) {
        jdbc.sql("""
                        insert into medicine (id, facility_id, name, over_the_counter, per_person_per_day, per_day, retired,
                            version, created_at, second_name)
                        values (:id, :facilityId, :name, true, :perPersonPerDay, :perDay, :retired, :version, :createdAt,
                            :secondName)
                        """)
                .param("id", medicine.id())
                .param("facilityId", medicine.facilityId())
                .param("name", medicine.name())
                .param("secondName", medicine.secondName())
                .param("perPersonPerDay", medicine.perPersonPerDay())
                .param("perDay", medicine.perDay())
                .param("retired", medicine.retired())
                .param("version", medicine.version())
                .param("createdAt", Row.utc(medicine.createdAt()))
                .update();
    }

    /// Saves an edit with optimistic locking.
    ///
    /// @return false if a concurrent edit has changed the version
    public boolean save(Medicine edited) {
        return jdbc.sql("""
                        update medicine set name = :name, per_person_per_day = :perPersonPerDay, per_day = :perDay,
                            retired = :retired, version = :version, second_name = :secondName
                        where id = :id and version = :version - 1
                        """)
                        .param("id", edited.id())
                        .param("name", edited.name())
                        .param("secondName", edited.secondName())
                        .param("perPersonPerDay", edited.perPersonPerDay())
                        .param("perDay", edited.perDay())
                        .param("retired", edited.retired())
                        .param("version", edited.version())
                        .update()
                == 1;
    }

    /// Adds a lot.
    ///
    /// @return false if another lot of the medicine has the same code
    public boolean addLot(Lot lot) {
        return jdbc.sql("""
                        insert into lot (id, medicine_id, code, expires_on, received, remaining)
                        values (:id, :medicineId, :code, :expiresOn, :received, :received)
                        on conflict (medicine_id, code) do nothing
                        """)
                        .param("id", lot.id())
                        .param("medicineId", lot.medicineId())
                        .param("code", lot.code())
                        .param("expiresOn", lot.expiresOn())
                        .param("received", lot.received())
                        .update()
                == 1;
    }

    /// Returns the medicine's lots, earliest expiry first.
    public List<Lot> lots(UUID medicineId) {
        return jdbc.sql(LOTS + "where medicine_id = :id order by expires_on, id")
                .param("id", medicineId)
                .query(Row.to(Medicines::lot))
                .list();
    }

    /// Returns the lots of several medicines by medicine id. Medicines without lots are omitted.
    public Map<UUID, List<Lot>> lots(Collection<UUID> medicineIds) {
        return jdbc
                .sql(LOTS + "where medicine_id = any(:ids) order by expires_on, id")
                .param("ids", medicineIds.toArray(UUID[]::new))
                .query(Row.to(Medicines::lot))
                .list()
                .stream()
                .collect(Collectors.groupingBy(Lot::medicineId));
    }

    public Optional<Lot> findLot(UUID lotId) {
        return jdbc.sql(LOTS + "where id = :id")
                .param("id", lotId)
                .query(Row.to(Medicines::lot))
                .optional();
    }

    /// Marks the lot as recalled and publishes an event for each dispensing from it. A repeated recall has no effect.
    public void recall(UUID lotId, String reason, Instant at) {
        boolean locked =
                findLot(lotId).map(Lot::medicineId).flatMap(this::findLocked).isPresent();
        Assert.state(locked, "A lot must belong to a medicine");
        int rows = jdbc.sql("update lot set recalled = :reason, recalled_at = :at where id = :id and recalled is null")
                .param("id", lotId)
                .param("reason", reason)
                .param("at", Row.utc(at))
                .update();
        if (rows == 1) {
            recallEvents(lotId, at)
                    .forEach(recallEvent -> outbox.append(new OutgoingEvent(
                            MedicineRecalled.TYPE,
                            recallEvent.dispensingId().toString(),
                            sequenceOf(recallEvent.dispensingId()),
                            recallEvent)));
        }
    }

    /// Returns the sequence number of a dispensing's latest event: 1 for the dispensing, plus 1 for each recalled lot.
    private long sequenceOf(UUID dispensingId) {
        return jdbc.sql("""
                        select 1 + count(*) as sequence from dispensed join lot on lot.id = dispensed.lot_id
                        where dispensed.dispensing_id = :id and lot.recalled is not null
                        """)
                .param("id", dispensingId)
                .query(Row.to(row -> row.number("sequence")))
                .single();
    }

    private List<MedicineRecalled> recallEvents(UUID lotId, Instant at) {
        return jdbc.sql("""
                        select dispensing.id, medicine.facility_id, medicine.id as medicine_id, dispensing.resident_id,
                            dispensed.quantity
                        from dispensed join dispensing on dispensing.id = dispensed.dispensing_id
                            join medicine on medicine.id = dispensing.medicine_id
                        where dispensed.lot_id = :id order by dispensing.id
                        """)
                .param("id", lotId)
                .query(Row.to(row -> new MedicineRecalled(
                        row.uuid("id"),
                        row.uuid("facility_id"),
                        row.uuid("medicine_id"),
                        row.uuid("resident_id"),
                        row.integer("quantity"),
                        at)))
                .list();
    }

    /// Returns the number of pieces of a medicine that were dispensed on a day.
    ///
    /// @param residentId counts only this resident; null for all residents
    public int countDispensedOn(LocalDate day, UUID medicineId, @Nullable UUID residentId) {
        return jdbc.sql("""
                        select coalesce(sum(quantity), 0) as number from dispensing
                        where medicine_id = :medicineId and day = :day
                            and (:residentId::uuid is null or resident_id = :residentId)
                        """)
                .param("medicineId", medicineId)
                .param("day", day)
                .param("residentId", residentId)
                .query(Row.to(row -> Math.toIntExact(row.number("number"))))
                .single();
    }

    /// Stores the dispensing, deducts its pieces from their lots and publishes `MedicineGiven`.
    public void addDispensing(Dispensing dispensing) {
        jdbc.sql("""
                        insert into dispensing (id, medicine_id, resident_id, quantity, at, day, by_whom)
                        values (:id, :medicineId, :residentId, :quantity, :at, :day, :byWhom)
                        """)
                .param("id", dispensing.id())
                .param("medicineId", dispensing.medicineId())
                .param("residentId", dispensing.residentId())
                .param("quantity", dispensing.quantity())
                .param("at", Row.utc(dispensing.at()))
                .param("day", dispensing.day())
                .param("byWhom", dispensing.actor())
                .update();
        for (DispensedLot part : dispensing.parts()) {
            jdbc.sql("""
                            insert into dispensed (dispensing_id, lot_id, quantity)
                            values (:dispensingId, :lotId, :quantity)
                            """)
                    .param("dispensingId", dispensing.id())
                    .param("lotId", part.lotId())
                    .param("quantity", part.quantity())
                    .update();
        }
        UUID facilityId = jdbc.sql("select facility_id from medicine where id = :id")
                .param("id", dispensing.medicineId())
                .query(Row.to(row -> row.uuid("facility_id")))
                .single();
        outbox.append(new OutgoingEvent(
                MedicineGiven.TYPE,
                dispensing.id().toString(),
                1,
                new MedicineGiven(
                        dispensing.id(),
                        facilityId,
                        dispensing.medicineId(),
                        dispensing.residentId(),
                        dispensing.quantity(),
                        dispensing.at())));
    }

    /// Returns one page, newest first.
    ///
    /// @param after the end of the previous page; null for the first page
    public List<Dispensing> dispensings(UUID medicineId, @Nullable Cursor after, int limit) {
        return jdbc.sql(DISPENSINGS + """
                        where medicine.id = :medicineId and (:before::uuid is null or dispensing.id < :before)
                        order by dispensing.id desc limit :limit
                        """)
                .param("medicineId", medicineId)
                .param("before", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(Medicines::dispensing))
                .list();
    }

    /// Returns one page of a resident's dispensings at a facility, newest first.
    ///
    /// @param after the end of the previous page; null for the first page
    public List<Dispensing> dispensingsTo(UUID residentId, UUID facilityId, @Nullable Cursor after, int limit) {
        return jdbc.sql(DISPENSINGS + """
                        where resident_id = :residentId and facility_id = :facilityId
                            and (:before::uuid is null or dispensing.id < :before)
                        order by dispensing.id desc limit :limit
                        """)
                .param("residentId", residentId)
                .param("facilityId", facilityId)
                .param("before", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(Medicines::dispensing))
                .list();
    }

    private static Medicine medicine(Row row) throws SQLException {
        return new Medicine(
                row.uuid("id"),
                row.uuid("facility_id"),
                row.names(),
                row.integer("per_person_per_day"),
                row.findInteger("per_day").orElse(null),
                row.flag("retired"),
                row.integer("version"),
                row.instant("created_at"));
    }

    private static Lot lot(Row row) throws SQLException {
        return new Lot(
                row.uuid("id"),
                row.uuid("medicine_id"),
                row.text("code"),
                LocalDate.parse(row.text("expiry")),
                row.integer("received"),
                row.integer("remaining"),
                row.findText("recalled").orElse(null));
    }

    private static Dispensing dispensing(Row row) throws SQLException {
        return new Dispensing(
                row.uuid("id"),
                row.uuid("medicine_id"),
                row.text("medicine_name"),
                row.findText("medicine_second_name").orElse(null),
                row.uuid("resident_id"),
                row.integer("quantity"),
                row.children("parts")
                        .map(lot -> new DispensedLot(
                                UUID.fromString(lot.path("id").asString()),
                                lot.path("code").asString(),
                                lot.path("quantity").asInt()))
                        .toList(),
                row.instant("at"),
                LocalDate.parse(row.text("on_day")),
                row.text("by_whom"));
    }
}
