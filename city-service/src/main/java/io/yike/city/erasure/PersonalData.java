package io.yike.city.erasure;

import io.yike.contracts.event.WishAnswered;
import io.yike.kit.event.PublishedEventLog;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.jdbc.Row;
import io.yike.kit.retention.ErasedText;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Erases and exports a resident's personal data in all tables of this service.
@Repository
class PersonalData {

    private final JdbcClient jdbc;
    private final Idempotency idempotency;
    private final PublishedEventLog publishedEvents;

    PersonalData(JdbcClient jdbc, Idempotency idempotency, PublishedEventLog publishedEvents) {
        this.jdbc = jdbc;
        this.idempotency = idempotency;
        this.publishedEvents = publishedEvents;
    }

    /// Deletes the resident's texts. Their votes, survey answers and sightings still count, each under a new random id.
    void erase(UUID residentId) {
        List<UUID> wishes = jdbc.sql("""
                        UPDATE wish SET text = category
                        WHERE wish_id IN (SELECT wish_id FROM vote WHERE resident_id = :id AND author)
                        RETURNING wish_id""")
                .param("id", residentId)
                .query(Row.to(row -> row.uuid("wish_id")))
                .list();
        idempotency.eraseResponses(wishes);
        publishedEvents.replaceText(WishAnswered.TYPE, "wishId", wishes, "text", ErasedText.PLACEHOLDER);
        for (String statement : List.of(
                "UPDATE vote SET resident_id = gen_random_uuid(), author = false WHERE resident_id = :id",
                "UPDATE survey_answer SET resident_id = gen_random_uuid(), comment = NULL WHERE resident_id = :id",
                "UPDATE sighting SET resident_id = gen_random_uuid() WHERE resident_id = :id")) {
            jdbc.sql(statement).param("id", residentId).update();
        }
    }

    /// Exports the resident's personal data as a JSON object with one section for each kind of record.
    String export(UUID residentId) {
        return jdbc.sql("""
                        SELECT json_build_object(
                            'wishes', (SELECT coalesce(json_agg(json_build_object(
                                    'text', text, 'category', category, 'latitude', latitude, 'longitude', longitude,
                                    'madeAt', made_at) ORDER BY made_at), '[]')
                                FROM wish JOIN vote USING (wish_id) WHERE resident_id = :id AND author),
                            'votes', (SELECT coalesce(json_agg(json_build_object('wish', text, 'at', at) ORDER BY at), '[]')
                                FROM wish JOIN vote USING (wish_id) WHERE resident_id = :id AND NOT author),
                            'answers', (SELECT coalesce(json_agg(json_strip_nulls(json_build_object(
                                    'question', question, 'satisfied', satisfied, 'comment', comment, 'at', at)) ORDER BY at), '[]')
                                FROM survey_answer JOIN survey USING (survey_id) WHERE resident_id = :id),
                            'sightings', (SELECT coalesce(json_agg(json_build_object(
                                    'outlet', name, 'seen', seen, 'at', at,
                                    'stopLatitude', stop_latitude, 'stopLongitude', stop_longitude) ORDER BY at), '[]')
                                FROM sighting JOIN outlet USING (outlet_id) WHERE resident_id = :id))::text AS record""")
                .param("id", residentId)
                .query(Row.to(row -> row.text("record")))
                .single();
    }
}
