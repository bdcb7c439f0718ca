package io.yike.kit.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.jdbc.Row;
import io.yike.openapi.Contract;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Markers for the fields that `contracts/free-text.yaml` lists as erased by a service. A test types one into each
/// field, calls [#assertAllStored], erases the resident, and calls [#assertAllErased].
public final class ErasureMarkers {

    /// Letters only, because some texts mask what looks like a phone number.
    private final String prefix = ThreadLocalRandom.current()
            .ints(8, 'a', 'z' + 1)
            .mapToObj(Character::toString)
            .collect(Collectors.joining("", "Zhuge", ""));

    private final Set<String> erasedFields = new TreeSet<>();
    private final Map<String, String> fieldsByMarker = new LinkedHashMap<>();
    private final Map<UUID, String> fieldsByPhoto = new HashMap<>();
    private final Set<String> storedFields = new TreeSet<>();
    private final JdbcClient jdbc;

    /// @param service such as `order-service`
    public ErasureMarkers(String service, JdbcClient jdbc) {
        this.jdbc = jdbc;
        Contract.resource("free-text.yaml")
                .path("erased")
                .path(service)
                .properties()
                .forEach(owner ->
                        owner.getValue().forEach(field -> erasedFields.add(owner.getKey() + "." + field.asString())));
    }

    /// Returns a new text for a field, such as `finishStop.reason`.
    public String text(String field) {
        String marker = prefix + fieldsByMarker.size() + "x";
        fieldsByMarker.put(marker, field);
        return marker;
    }

    /// Returns a new list of one photo for a field, such as `finishStop.photoIds`.
    public List<UUID> photos(String field) {
        UUID photoId = UUID.randomUUID();
        fieldsByPhoto.put(photoId, field);
        storedFields.add(field);
        return List.of(photoId);
    }

    /// Notes which markers are stored now. Call it before a request that overwrites one.
    public void noteStored() {
        storedFields.addAll(tablesByField().keySet());
    }

    /// Asserts that each erased field has had a marker in the database.
    public void assertAllStored() {
        noteStored();
        assertThat(storedFields)
                .as("the fields that the test has filled, of those that contracts/free-text.yaml lists as erased")
                .containsExactlyInAnyOrderElementsOf(erasedFields);
    }

    /// Asserts that no table has a marker, and that dispatch-service was asked to delete each photo.
    public void assertAllErased() {
        assertThat(tablesByField())
                .as("tables that still have a field's marker")
                .isEmpty();
        fieldsByPhoto.forEach((photoId, field) -> assertThat(jdbc.sql("""
                        select type from outbox_event where subject = :id
                        union all select type from outbox_published where subject = :id
                        """)
                        .param("id", photoId.toString())
                        .query(Row.to(row -> row.text("type")))
                        .list())
                .as("events about the photo of %s", field)
                .anyMatch(type -> type.startsWith("photo.released")));
    }

    private Map<String, Set<String>> tablesByField() {
        Map<String, Set<String>> tables = new TreeMap<>();
        for (String table : jdbc.sql(
                        "select quote_ident(tablename) as name from pg_tables where schemaname = current_schema()")
                .query(Row.to(row -> row.text("name")))
                .list()) {
            String rows = String.join(
                    " ",
                    jdbc.sql("select found::text as content from " + table
                                    + " found where strpos(found::text, :prefix) > 0")
                            .param("prefix", prefix)
                            .query(Row.to(row -> row.text("content")))
                            .list());
            fieldsByMarker.forEach((marker, field) -> {
                if (rows.contains(marker)) {
                    tables.computeIfAbsent(field, _ -> new TreeSet<>()).add(table);
                }
            });
        }
        return tables;
    }
}
