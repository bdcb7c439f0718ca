package io.yike.store.registering;

import io.yike.kit.jdbc.Row;
import io.yike.kit.json.StoredJson;
import io.yike.store.registering.domain.Claim;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Stores each store's latest proposed address, location and licences, until an operator confirms them.
@Repository
public class Claims {

    private final JdbcClient jdbc;
    private final JsonMapper json;

    Claims(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /// A proposed place and licences that no operator has confirmed.
    ///
    /// @param refusedBecause null while the claim awaits review
    public record Unconfirmed(
            Claim claim, Instant claimedAt, @Nullable String refusedBecause) {}

    public Optional<Unconfirmed> find(UUID storeId) {
        return jdbc.sql("SELECT * FROM store_claim WHERE store_id = :store")
                .param("store", storeId)
                .query(Row.to(row -> new Unconfirmed(
                        new Claim(
                                row.text("address"),
                                row.findText("second_address").orElse(null),
                                new Coordinate(row.real("latitude"), row.real("longitude")),
                                StoredJson.read(json, row.text("licences"), new TypeReference<>() {})),
                        row.instant("claimed_at"),
                        row.findText("refused_because").orElse(null))))
                .optional();
    }

    /// Returns the chain's stores whose claim awaits review, in lock order.
    List<UUID> listWaitingStores(UUID chainId) {
        return jdbc.sql("""
                        SELECT store_id FROM store_claim JOIN store ON store.id = store_id
                         WHERE chain_id = :chain AND refused_because IS NULL
                         ORDER BY store_id""")
                .param("chain", chainId)
                .query(Row.to(row -> row.uuid("store_id")))
                .list();
    }

    /// Returns those of the stores whose claim awaits review.
    public Set<UUID> waitingAmong(List<UUID> storeIds) {
        return jdbc.sql("""
                        SELECT store_id FROM store_claim
                         WHERE store_id = ANY (CAST(:stores AS uuid[])) AND refused_because IS NULL""")
                .param("stores", storeIds.stream().map(UUID::toString).toArray(String[]::new))
                .query(Row.to(row -> row.uuid("store_id")))
                .set();
    }

    void put(UUID storeId, Claim claim, Instant now) {
        jdbc.sql("""
                        INSERT INTO store_claim (store_id, address, second_address, latitude, longitude, licences, claimed_at)
                        VALUES (:store, :address, :secondAddress, :latitude, :longitude, CAST(:licences AS jsonb), :now)
                        ON CONFLICT (store_id) DO UPDATE
                           SET address = excluded.address, second_address = excluded.second_address,
                               latitude = excluded.latitude, longitude = excluded.longitude,
                               licences = excluded.licences, claimed_at = excluded.claimed_at, refused_because = NULL""")
                .param("store", storeId)
                .param("address", claim.address())
                .param("secondAddress", claim.secondAddress())
                .param("latitude", claim.point().latitude())
                .param("longitude", claim.point().longitude())
                .param("licences", json.writeValueAsString(claim.licences()))
                .param("now", Row.utc(now))
                .update();
    }

    void refuse(UUID storeId, String reason) {
        jdbc.sql("UPDATE store_claim SET refused_because = :reason WHERE store_id = :store")
                .param("store", storeId)
                .param("reason", reason)
                .update();
    }

    void remove(UUID storeId) {
        jdbc.sql("DELETE FROM store_claim WHERE store_id = :store")
                .param("store", storeId)
                .update();
    }
}
