package io.yike.store.registering;

import io.yike.kit.jdbc.Row;
import io.yike.store.registering.domain.PublicNames;
import io.yike.store.registering.domain.Seller;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Keeps the seller details that stores had earlier, so that an order keeps its seller when its store changes hands.
///
/// Copying the seller into each new order would not help the orders that are already stored.
@Repository
public class FormerSellers {

    private final JdbcClient jdbc;

    FormerSellers(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Records the details that applied until this time. After two changes at one time, the older details stay.
    void add(UUID storeId, Seller seller, Instant until) {
        jdbc.sql("""
                        INSERT INTO former_seller (store_id, valid_until, name, second_name, address, second_address,
                                                   legal_name, registration_number)
                        VALUES (:store, :until, :name, :secondName, :address, :secondAddress, :legalName, :number)
                        ON CONFLICT DO NOTHING""")
                .param("store", storeId)
                .param("until", Row.utc(until))
                .param("name", seller.name())
                .param("secondName", seller.names().secondName())
                .param("address", seller.address())
                .param("secondAddress", seller.names().secondAddress())
                .param("legalName", seller.names().legalName())
                .param("number", seller.names().registrationNumber())
                .update();
    }

    /// Finds the details at a time; empty if they have not changed since.
    public Optional<Seller> find(UUID storeId, Instant at) {
        return jdbc.sql("""
                        SELECT * FROM former_seller WHERE store_id = :store AND valid_until > :at
                         ORDER BY valid_until LIMIT 1""")
                .param("store", storeId)
                .param("at", Row.utc(at))
                .query(Row.to(row -> new Seller(
                        row.text("name"),
                        row.text("address"),
                        new PublicNames(
                                row.findText("second_name").orElse(null),
                                row.findText("second_address").orElse(null),
                                row.findText("legal_name").orElse(null),
                                row.findText("registration_number").orElse(null),
                                null))))
                .optional();
    }
}
