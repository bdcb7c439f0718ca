package io.yike.dispatch.erasure;

import io.yike.kit.jdbc.Row;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Reads this service's part of a resident's data export.
@Repository
class ResidentExport {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final TypeReference<Map<String, Object>> ENTRY = new TypeReference<>() {};

    private final JdbcClient jdbc;

    ResidentExport(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns all of the resident's data for their export, as JSON values in named sections.
    Map<String, Object> record(UUID residentId) {
        Map<String, Object> record = new LinkedHashMap<>();
        record.put("deliveries", section("""
                SELECT jsonb_build_object(
                    'deliveryId', delivery_id, 'orderId', coalesce(former_order_id, order_id),
                    'storeId', store_id, 'courierId', courier_id,
                    'state', state, 'reason', reason, 'atFault', fault, 'promisedAt', promise_at, 'calledAt', called_at,
                    'to', jsonb_build_object('lat', dropoff_latitude, 'lng', dropoff_longitude),
                    'locker', cell_facility_name || ', ' || cell_label,
                    'toCollect', CASE WHEN collect_method IS NOT NULL THEN jsonb_build_object(
                        'method', collect_method, 'amount', collect_amount, 'currency', collect_currency) END,
                    'history', (SELECT jsonb_agg(jsonb_build_object('at', at, 'state', state) ORDER BY sequence)
                        FROM delivery_change WHERE delivery_change.delivery_id = delivery.delivery_id),
                    'photos', (SELECT jsonb_agg('/v1/deliveries/' || delivery_id || '/photos/' || photo_id)
                        FROM photo WHERE photo.delivery_id = delivery.delivery_id)) AS entry
                FROM delivery WHERE resident_id = :resident ORDER BY created_at
                """, residentId));
        record.put("incidents", section("""
                SELECT jsonb_build_object('deliveryId', delivery_id, 'raisedAt', raised_at, 'reason', incident.reason,
                    'decision', decision, 'note', note) AS entry
                FROM incident JOIN delivery USING (delivery_id) WHERE resident_id = :resident ORDER BY raised_at
                """, residentId));
        record.put("photos", section("""
                SELECT jsonb_build_object('photo', '/v1/photos/' || photo_id, 'uploadedAt', uploaded_at) AS entry
                FROM photo WHERE delivery_id IS NULL AND uploaded_by = 'resident:' || :resident ORDER BY uploaded_at
                """, residentId));
        return record;
    }

    /// Returns the query's rows as JSON objects without null fields.
    private List<Map<String, Object>> section(String entries, UUID residentId) {
        return jdbc.sql("SELECT jsonb_strip_nulls(entry)::text AS entry FROM (" + entries + ") AS entries")
                .param("resident", residentId)
                .query(Row.to(row -> JSON.readValue(row.text("entry"), ENTRY)))
                .list();
    }
}
