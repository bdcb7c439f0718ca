package io.yike.recycling.pickups;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.recycling.pickups.domain.CatalogueItem;
import io.yike.recycling.pickups.domain.Condition;
import io.yike.recycling.pickups.domain.ItemKind;
import io.yike.recycling.pickups.domain.Terms;
import java.sql.Types;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/// Stores the items that crews collect, with their prices.
@Repository
public class Catalogue {

    private final JdbcClient jdbc;

    Catalogue(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    private record ItemTerms(String code, Condition condition, Terms terms) {}

    /// Creates or replaces the item with this code.
    ///
    /// @param isExpectedVersion tests the stored version, which is 0 for a new item
    /// @return empty if the test fails
    @Transactional
    public Optional<CatalogueItem> put(CatalogueItem item, IntPredicate isExpectedVersion) {
        // A new item has no row to lock.
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('yike.recycling.catalogue'))")
                .query((_, _) -> true)
                .list();
        int version = jdbc.sql("SELECT version FROM pickup_item WHERE code = :code FOR UPDATE")
                .param("code", item.code())
                .query(Integer.class)
                .optional()
                .orElse(0);
        if (!isExpectedVersion.test(version)) {
            return Optional.empty();
        }
        jdbc.sql("""
                INSERT INTO pickup_item (code, name, second_name, picture, keywords, kind, litres, weight_grams, two_persons)
                VALUES (:code, :name, :secondName, :picture, :keywords, :kind, :litres, :grams, :twoPersons)
                ON CONFLICT (code) DO UPDATE SET name = excluded.name, kind = excluded.kind, litres = excluded.litres,
                    second_name = excluded.second_name, picture = excluded.picture, keywords = excluded.keywords,
                    weight_grams = excluded.weight_grams, two_persons = excluded.two_persons, retired_at = NULL
                """)
                .param("code", item.code())
                .param("name", item.name())
                .param("secondName", item.secondName(), Types.VARCHAR)
                .param("picture", item.picture(), Types.VARCHAR)
                .param("keywords", item.keywords(), Types.VARCHAR)
                .param("kind", WireValues.wireValue(item.kind()))
                .param("litres", item.litres())
                .param("grams", item.grams())
                .param("twoPersons", item.twoPersons())
                .update();
        jdbc.sql("DELETE FROM pickup_item_terms WHERE code = :code")
                .param("code", item.code())
                .update();
        item.terms()
                .forEach((condition, terms) -> jdbc.sql("""
                INSERT INTO pickup_item_terms (code, condition, price, credit, currency)
                VALUES (:code, :condition, :price, :credit, :currency)
                """)
                        .param("code", item.code())
                        .param("condition", WireValues.wireValue(condition))
                        .param("price", terms.price().amount())
                        .param("credit", terms.credit().amount())
                        .param("currency", terms.price().currency())
                        .update());
        return find(item.code());
    }

    /// Returns the item unless it is retired.
    public Optional<CatalogueItem> find(String code) {
        return list(code).stream().filter(item -> item.retiredAt() == null).findAny();
    }

    /// Lists the items that are not retired, by code.
    public List<CatalogueItem> list() {
        return list("").stream().filter(item -> item.retiredAt() == null).toList();
    }

    public List<CatalogueItem> listWithRetired() {
        return list("");
    }

    /// Stops new bookings of an item. Returns empty for an unknown code. Retiring it again has no effect.
    @Transactional
    public Optional<CatalogueItem> retire(String code, Instant at) {
        jdbc.sql("UPDATE pickup_item SET retired_at = :at WHERE code = :code AND retired_at IS NULL")
                .param("at", Row.utc(at))
                .param("code", code)
                .update();
        return findAny(code);
    }

    /// Returns the item even if it is retired.
    public Optional<CatalogueItem> findAny(String code) {
        return list(code).stream().findAny();
    }

    private List<CatalogueItem> list(String codeFilter) {
        Map<String, Map<Condition, Terms>> terms = new HashMap<>();
        jdbc.sql("SELECT * FROM pickup_item_terms WHERE :only = '' OR code = :only")
                .param("only", codeFilter)
                .query(Row.to(row -> new ItemTerms(
                        row.text("code"),
                        WireValues.constant(Condition.class, row.text("condition")),
                        new Terms(
                                new Money(row.number("price"), row.text("currency")),
                                new Money(row.number("credit"), row.text("currency"))))))
                .list()
                .forEach(one -> terms.computeIfAbsent(one.code(), _ -> new EnumMap<>(Condition.class))
                        .put(one.condition(), one.terms()));
        return jdbc.sql("SELECT * FROM pickup_item WHERE :only = '' OR code = :only ORDER BY code COLLATE pg_c_utf8")
                .param("only", codeFilter)
                .query(Row.to(row -> new CatalogueItem(
                        row.text("code"),
                        row.names(),
                        row.findText("picture").orElse(null),
                        row.findText("keywords").orElse(null),
                        WireValues.constant(ItemKind.class, row.text("kind")),
                        row.integer("litres"),
                        row.integer("weight_grams"),
                        row.flag("two_persons"),
                        terms.getOrDefault(row.text("code"), Map.of()),
                        row.findInstant("retired_at").orElse(null),
                        row.integer("version"))))
                .list();
    }
}
