package io.yike.city.wishes;

import io.yike.facts.CityFacts;
import io.yike.facts.PhoneNumbers;
import io.yike.kit.jdbc.Row;
import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores wishes and their votes. Wishes are public, so their texts lose any phone number.
@Repository
public class Wishes implements SmartInitializingSingleton {

    private static final String COLUMNS = """
            SELECT wish.*, (SELECT count(*)::int FROM vote WHERE vote.wish_id = wish.wish_id) AS votes,
                   (SELECT project_id FROM project WHERE project.wish_id = wish.wish_id ORDER BY made_at DESC LIMIT 1) AS project_id
              FROM wish
            """;

    private final JdbcClient jdbc;
    private final PhoneNumbers phoneNumbers;

    Wishes(JdbcClient jdbc, CityFacts city) {
        this.jdbc = jdbc;
        this.phoneNumbers = city.phoneNumbers();
    }

    /// A resident's wish for an outlet.
    ///
    /// @param point rounded to about 100 m
    /// @param mergedInto the wish that now has its votes
    public record Wish(
            UUID id,
            String category,
            String text,
            Coordinate point,
            int votes,
            Instant madeAt,
            @Nullable Instant closedAt,
            @Nullable UUID mergedInto,
            @Nullable UUID projectId) {}

    /// Rounds to about 100 m, so that a wish does not reveal its author's home.
    static Coordinate rounded(Coordinate place) {
        return new Coordinate(
                Math.round(place.latitude() * 1000) / 1000.0, Math.round(place.longitude() * 1000) / 1000.0);
    }

    void add(UUID wishId, String category, String text, Coordinate place, Instant now) {
        Coordinate rounded = rounded(place);
        jdbc.sql("""
                        INSERT INTO wish (wish_id, category, text, latitude, longitude, made_at)
                        VALUES (:id, :category, :text, :latitude, :longitude, :now)""")
                .param("id", wishId)
                .param("category", category)
                .param("text", phoneNumbers.hideIn(text))
                .param("latitude", rounded.latitude())
                .param("longitude", rounded.longitude())
                .param("now", Row.utc(now))
                .update();
    }

    /// Blocks other new wishes in the category until the transaction ends.
    void lockCategory(String category) {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtextextended(:lock, 0))")
                .param("lock", "wish " + category)
                .query((_, _) -> category)
                .single();
    }

    /// Records a vote. A repeated vote has no effect.
    void vote(UUID wishId, UUID residentId, boolean isAuthor, Instant now) {
        jdbc.sql("""
                        INSERT INTO vote (wish_id, resident_id, author, at) VALUES (:wish, :resident, :author, :now)
                        ON CONFLICT DO NOTHING""")
                .param("wish", wishId)
                .param("resident", residentId)
                .param("author", isAuthor)
                .param("now", Row.utc(now))
                .update();
    }

    /// Closes a wish and copies its votes to another. A resident who voted for both counts once. The closed wish's
    /// author does not become an author of the target.
    void merge(UUID from, UUID into, Instant now) {
        jdbc.sql("""
                        INSERT INTO vote (wish_id, resident_id, author, at)
                        SELECT :into, resident_id, false, at FROM vote WHERE wish_id = :from
                        ON CONFLICT DO NOTHING""").param("from", from).param("into", into).update();
        jdbc.sql("UPDATE wish SET closed_at = :now, merged_into = :into WHERE wish_id = :from")
                .param("from", from)
                .param("into", into)
                .param("now", Row.utc(now))
                .update();
    }

    /// Closes a wish, and replaces its text by its category, as erasing its author does.
    ///
    /// @return false if the wish does not exist
    boolean remove(UUID wishId, Instant now) {
        return jdbc.sql("UPDATE wish SET text = category, closed_at = coalesce(closed_at, :now) WHERE wish_id = :id")
                        .param("id", wishId)
                        .param("now", Row.utc(now))
                        .update()
                == 1;
    }

    void close(UUID wishId, Instant now) {
        jdbc.sql("UPDATE wish SET closed_at = :now WHERE wish_id = :id AND closed_at IS NULL")
                .param("id", wishId)
                .param("now", Row.utc(now))
                .update();
    }

    /// Returns the residents who voted for the wish, including its author.
    List<UUID> listVoters(UUID wishId) {
        return jdbc.sql("SELECT resident_id FROM vote WHERE wish_id = :wish ORDER BY at, resident_id")
                .param("wish", wishId)
                .query(Row.to(row -> row.uuid("resident_id")))
                .list();
    }

    Optional<UUID> findAuthor(UUID wishId) {
        return jdbc.sql("SELECT resident_id FROM vote WHERE wish_id = :wish AND author ORDER BY at LIMIT 1")
                .param("wish", wishId)
                .query(Row.to(row -> row.uuid("resident_id")))
                .optional();
    }

    public Optional<Wish> find(UUID wishId) {
        return jdbc.sql(COLUMNS + "WHERE wish_id = :id")
                .param("id", wishId)
                .query(Row.to(this::wish))
                .optional();
    }

    /// Returns the number of votes by wish.
    public Map<UUID, Integer> votes(List<UUID> wishIds) {
        return jdbc
                .sql("SELECT wish_id, count(*)::int AS votes FROM vote WHERE wish_id = ANY (:ids) GROUP BY wish_id")
                .param("ids", wishIds.toArray(UUID[]::new))
                .query(Row.to(row -> Map.entry(row.uuid("wish_id"), row.integer("votes"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Locks the row until the transaction ends.
    Optional<Wish> lock(UUID wishId) {
        return jdbc.sql(COLUMNS + "WHERE wish_id = :id FOR UPDATE")
                .param("id", wishId)
                .query(Row.to(this::wish))
                .optional();
    }

    /// Lists open wishes, those with the most votes first.
    ///
    /// @param place null for the whole city
    List<Wish> list(@Nullable Coordinate place, double metres, @Nullable String category, int limit) {
        double reach = place == null ? 360 : metres / Earth.METRES_PER_DEGREE;
        double latitude = place == null ? 0 : place.latitude();
        double longitude = place == null ? 0 : place.longitude();
        double east = reach / Math.max(0.01, Math.cos(Math.toRadians(latitude)));
        return jdbc
                .sql(COLUMNS + """
                        WHERE closed_at IS NULL AND latitude BETWEEN :south AND :north
                          AND longitude BETWEEN :west AND :east
                          AND (CAST(:category AS text) IS NULL OR category = :category)
                        ORDER BY votes DESC, made_at, wish_id LIMIT :most""")
                .param("south", latitude - reach)
                .param("north", latitude + reach)
                .param("west", longitude - east)
                .param("east", longitude + east)
                .param("most", place == null ? limit : Integer.MAX_VALUE)
                .param("category", category)
                .query(Row.to(this::wish))
                .list()
                .stream()
                .filter(wish -> place == null || wish.point().metresTo(place) <= metres)
                .limit(limit)
                .toList();
    }

    /// Returns the nearest open wish of the category within `metres`.
    Optional<Wish> findNear(Coordinate place, double metres, String category) {
        return list(place, metres, category, Integer.MAX_VALUE).stream()
                .min(Comparator.comparingDouble(wish -> wish.point().metresTo(place)));
    }

    /// Returns the resident's own open wish with the same category, text and place.
    Optional<Wish> findOwn(UUID residentId, String category, String text, Coordinate place) {
        Coordinate rounded = rounded(place);
        return jdbc.sql(COLUMNS + """
                        WHERE closed_at IS NULL AND category = :category AND text = :text
                          AND latitude = :latitude AND longitude = :longitude
                          AND EXISTS (SELECT FROM vote WHERE vote.wish_id = wish.wish_id AND resident_id = :resident AND author)
                        ORDER BY made_at LIMIT 1""")
                .param("category", category)
                .param("text", phoneNumbers.hideIn(text))
                .param("latitude", rounded.latitude())
                .param("longitude", rounded.longitude())
                .param("resident", residentId)
                .query(Row.to(this::wish))
                .optional();
    }

    /// Removes the phone numbers from the wishes that a migration has marked, before the first request is served.
    @Override
    public void afterSingletonsInstantiated() {
        jdbc.sql("SELECT wish_id, text FROM wish WHERE unmasked")
                .query(Row.to(row -> Map.entry(row.uuid("wish_id"), row.text("text"))))
                .list()
                .forEach(wish -> jdbc.sql("UPDATE wish SET text = ?, unmasked = false WHERE wish_id = ? AND text = ?")
                        .params(phoneNumbers.hideIn(wish.getValue()), wish.getKey(), wish.getValue())
                        .update());
    }

    private Wish wish(Row row) throws SQLException {
        return new Wish(
                row.uuid("wish_id"),
                row.text("category"),
                row.text("text"),
                new Coordinate(row.real("latitude"), row.real("longitude")),
                row.integer("votes"),
                row.instant("made_at"),
                row.findInstant("closed_at").orElse(null),
                row.findUuid("merged_into").orElse(null),
                row.findUuid("project_id").orElse(null));
    }
}
