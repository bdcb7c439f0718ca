package io.yike.recycling.erasure;

import io.yike.kit.jdbc.Row;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Erases and exports a resident's personal data in all tables of this service.
@Repository
public class PersonalData {

    private final JdbcClient jdbc;

    PersonalData(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// A resident's activity that is still in progress.
    ///
    /// @param what `pickup`, `drop_off` or `order_credit`
    /// @param until its expected end; null if unknown
    public record UnderWay(String what, UUID id, @Nullable Instant until) {}

    public List<UnderWay> listUnderWay(UUID residentId) {
        return jdbc.sql("""
                SELECT 'pickup' AS what, pickup_id AS id,
                    CASE state WHEN 'held' THEN held_until WHEN 'booked' THEN ends_at END AS until
                FROM pickup JOIN pickup_slot USING (slot_id)
                WHERE resident_id = :id AND ended_at IS NULL
                UNION ALL
                SELECT 'drop_off', drop_off_id, expires_at FROM drop_off
                WHERE resident_id = :id AND state IN ('awaiting', 'opened')
                UNION ALL
                SELECT 'order_credit', order_id, NULL FROM order_credit WHERE resident_id = :id AND state = 'held'
                ORDER BY until, id
                """)
                .param("id", residentId)
                .query(Row.to(row -> new UnderWay(
                        row.text("what"),
                        row.uuid("id"),
                        row.findInstant("until").orElse(null))))
                .list();
    }

    /// Locks and returns the resident's pickups that have not ended.
    List<UUID> lockPickupsUnderWay(UUID residentId) {
        return jdbc.sql("""
                SELECT pickup_id FROM pickup WHERE resident_id = :id AND ended_at IS NULL ORDER BY pickup_id FOR UPDATE
                """)
                .param("id", residentId)
                .query(Row.to(row -> row.uuid("pickup_id")))
                .list();
    }

    /// Erases the resident's addresses, notes and photos, and by a trigger the phone numbers. Ledger and custody
    /// entries stay, under an id that no longer identifies a person.
    void erase(UUID residentId) {
        for (String statement : List.of("""
                UPDATE pickup
                SET address = NULL, contact = NULL, photo_ids = '{}', note = NULL, latitude = round(latitude::numeric, 2),
                    longitude = round(longitude::numeric, 2), forgotten = true
                WHERE resident_id = :id
                """, """
                UPDATE pickup_line SET photos = '{}'
                WHERE pickup_id IN (SELECT pickup_id FROM pickup WHERE resident_id = :id)
                """, "DELETE FROM acted_for WHERE resident_id = :id")) {
            jdbc.sql(statement).param("id", residentId).update();
        }
    }

    /// Exports the resident's personal data as a JSON object with one section for each kind of record.
    public String export(UUID residentId) {
        return jdbc.sql("""
                WITH own_pickup AS (
                    SELECT p.*, s.starts_at, s.ends_at FROM pickup p JOIN pickup_slot s USING (slot_id)
                    WHERE p.resident_id = :id
                )
                SELECT json_build_object(
                    'pickups', (
                        SELECT coalesce(json_agg(json_strip_nulls(json_build_object(
                            'id', pickup_id, 'state', state, 'reason', reason, 'from', starts_at, 'to', ends_at,
                            'address', address, 'contact', contact, 'phone', phone, 'note', note,
                            'photoIds', nullif(photo_ids, '{}'), 'latitude', latitude, 'longitude', longitude,
                            'floor', floor, 'lift', lift, 'where', stands, 'helpNeeded', assisted,
                            'price', json_build_object('amount', price + surcharge, 'currency', currency),
                            'worth', json_build_object('amount', credit, 'currency', currency),
                            'paidBy', payment, 'bookedAt', created_at, 'endedAt', ended_at,
                            'changes', (
                                SELECT json_agg(json_strip_nulls(json_build_object(
                                    'kind', kind, 'by', actor_role, 'reason', c.reason, 'refunded', r.amount,
                                    'at', at)) ORDER BY at)
                                FROM pickup_change c LEFT JOIN pickup_refund r ON r.refund_id = c.change_id
                                WHERE c.pickup_id = p.pickup_id),
                            'things', (
                                SELECT json_agg(json_strip_nulls(json_build_object(
                                    'name', name, 'condition', condition, 'quantity', quantity, 'photos', photos,
                                    'description', description, 'notTakenBecause', refused)) ORDER BY line)
                                FROM pickup_line l WHERE l.pickup_id = p.pickup_id))) ORDER BY created_at), '[]')
                        FROM own_pickup p),
                    'dropOffs', (
                        SELECT coalesce(json_agg(json_strip_nulls(json_build_object(
                            'id', d.drop_off_id, 'point', point.name, 'material', bin.material, 'state', d.state,
                            'at', d.created_at, 'weightGrams', w.weight_grams,
                            'credited', CASE WHEN w.credited IS NOT NULL
                                THEN json_build_object('amount', w.credited, 'currency', w.currency) END,
                            'credit', w.state, 'heldBecause', nullif(w.reasons, '{}'))) ORDER BY d.created_at), '[]')
                        FROM drop_off d JOIN recycling_bin bin USING (bin_id) JOIN recycling_point point USING (point_id)
                            LEFT JOIN weigh_in w ON w.drop_off_id = d.drop_off_id
                        WHERE d.resident_id = :id),
                    'credit', json_build_object(
                        'balances', (
                            SELECT coalesce(json_agg(json_build_object(
                                'account', code, 'amount', amount, 'currency', currency) ORDER BY code COLLATE pg_c_utf8), '[]')
                            FROM credit_balance WHERE party = 'resident:' || :id),
                        'entries', (
                            SELECT coalesce(json_agg(json_build_object(
                                'account', e.code, 'kind', j.kind, 'amount', e.amount, 'currency', e.currency,
                                'about', j.reference, 'at', j.posted_at) ORDER BY j.posted_at, j.id, e.line), '[]')
                            FROM ledger_entry e JOIN ledger_journal j ON j.id = e.journal_id
                            WHERE e.party = 'resident:' || :id)),
                    'askedByAgents', (
                        SELECT coalesce(json_agg(json_build_object(
                            'agent', agent, 'request', request, 'within', hour) ORDER BY hour, request COLLATE pg_c_utf8), '[]')
                        FROM acted_for WHERE resident_id = :id))
                """).param("id", residentId).query(String.class).single();
    }
}
