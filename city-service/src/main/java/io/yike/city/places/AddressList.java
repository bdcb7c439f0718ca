package io.yike.city.places;

import io.yike.city.addresses.ListedAddress;
import io.yike.kit.jdbc.Row;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/// Stores the city's own list of estates, buildings and houses.
///
/// An import replaces the whole list, because its rows have no ids.
@Repository
class AddressList {

    private static final int BATCH = 10_000;

    private final JdbcClient jdbc;

    AddressList(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    record Import(UUID id, int entries, Instant at) {}

    /// Returns the import that the current list came from; empty if the list has no entries.
    Optional<Import> findImport() {
        return jdbc.sql("SELECT * FROM address_import")
                .query(Row.to(
                        row -> new Import(row.uuid("import_id"), row.integer("entries"), row.instant("imported_at"))))
                .optional();
    }

    @Transactional
    void clear() {
        // Makes concurrent imports take turns. Readers are not blocked.
        jdbc.sql("LOCK TABLE address_import IN EXCLUSIVE MODE").update();
        jdbc.sql("DELETE FROM address_import").update();
        jdbc.sql("DELETE FROM address_entry").update();
    }

    @Transactional
    void replace(UUID importId, List<ListedAddress> entries, Instant now) {
        clear();
        for (int from = 0; from < entries.size(); from += BATCH) {
            insert(from, entries.subList(from, Math.min(entries.size(), from + BATCH)));
        }
        jdbc.sql("INSERT INTO address_import (import_id, entries, imported_at) VALUES (:id, :entries, :now)")
                .param("id", importId)
                .param("entries", entries.size())
                .param("now", Row.utc(now))
                .update();
    }

    private void insert(int ordinalOffset, List<ListedAddress> batch) {
        jdbc.sql("""
                        INSERT INTO address_entry (estate, building, address, aliases, latitude, longitude, ordinal)
                        SELECT estate, building, address, aliases, latitude, longitude, :before + number
                        FROM unnest(CAST(:estates AS text[]), CAST(:buildings AS text[]), CAST(:addresses AS text[]),
                                    CAST(:aliases AS text[]), CAST(:latitudes AS float8[]), CAST(:longitudes AS float8[]))
                             WITH ORDINALITY AS batch (estate, building, address, aliases, latitude, longitude, number)""")
                .param("before", ordinalOffset)
                .param("estates", column(batch, ListedAddress::estate))
                .param("buildings", column(batch, ListedAddress::building))
                .param("addresses", column(batch, ListedAddress::address))
                .param("aliases", column(batch, entry -> String.join(";", entry.aliases())))
                .param(
                        "latitudes",
                        column(batch, entry -> Double.toString(entry.point().latitude())))
                .param(
                        "longitudes",
                        column(batch, entry -> Double.toString(entry.point().longitude())))
                .update();
    }

    private static String[] column(List<ListedAddress> batch, Function<ListedAddress, String> value) {
        return batch.stream().map(value).toArray(String[]::new);
    }

    /// Passes every address to the consumer, reading in batches. If an import replaces the list meanwhile, its new
    /// id triggers another index rebuild.
    void forEach(Consumer<ListedAddress> consumer) {
        for (int after = 0; ; after += BATCH) {
            List<ListedAddress> batch = jdbc.sql(
                            "SELECT * FROM address_entry WHERE ordinal > :after ORDER BY ordinal LIMIT :batch")
                    .param("after", after)
                    .param("batch", BATCH)
                    .query(Row.to(row -> new ListedAddress(
                            row.text("estate"),
                            row.text("building"),
                            row.text("address"),
                            row.text("aliases").isEmpty()
                                    ? List.of()
                                    : List.of(row.text("aliases").split(";", -1)),
                            new Coordinate(row.real("latitude"), row.real("longitude")))))
                    .list();
            batch.forEach(consumer);
            if (batch.size() < BATCH) {
                return;
            }
        }
    }
}
