package io.yike.order.programmes;

import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import io.yike.order.programmes.domain.Programme;
import io.yike.order.programmes.domain.RenewalPeriod;
import io.yike.order.wire.Rows;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores programmes.
@Repository
public class Programmes {

    private final JdbcClient jdbc;

    Programmes(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Inserts a programme, or replaces its previous version.
    ///
    /// @return false if another request has replaced that version
    public boolean save(Programme programme) {
        return jdbc.sql("""
                insert into programme as p
                    (id, platform_id, name, second_name, store_ids, starts_on, ends_on, period,
                            weekdays, goods, version,
                     created_at)
                values (:id, :platformId, :name, :secondName, :storeIds, :from, :until, :period, :weekdays::jsonb,
                            :goods::jsonb,
                    :version, :createdAt)
                on conflict (id) do update
                set name = excluded.name, second_name = excluded.second_name, store_ids = excluded.store_ids,
                    starts_on = excluded.starts_on, ends_on = excluded.ends_on, weekdays = excluded.weekdays, goods = excluded.goods,
                    version = excluded.version
                where p.version = excluded.version - 1
                """)
                        .param("id", programme.id())
                        .param("platformId", programme.platformId())
                        .param("name", programme.name())
                        .param("secondName", programme.secondName())
                        .param("storeIds", programme.storeIds().toArray(UUID[]::new))
                        .param("from", programme.from())
                        .param("until", programme.until())
                        .param("period", WireValues.wireValue(programme.period()))
                        .param("weekdays", Rows.json(programme.weekdays()))
                        .param("goods", Rows.json(programme.goods()))
                        .param("version", programme.version())
                        .param("createdAt", Row.utc(programme.createdAt()))
                        .update()
                == 1;
    }

    public Optional<Programme> find(UUID id) {
        return jdbc.sql("select *, to_json(store_ids) as stores from programme where id = :id")
                .param("id", id)
                .query(Row.to(Programmes::programme))
                .optional();
    }

    public Map<UUID, Programme> findAll(List<UUID> ids) {
        return jdbc
                .sql("select *, to_json(store_ids) as stores from programme where id = any(:ids)")
                .param("ids", ids.toArray(UUID[]::new))
                .query(Row.to(Programmes::programme))
                .list()
                .stream()
                .collect(Collectors.toMap(Programme::id, programme -> programme));
    }

    /// Lists programmes, newest first: all of them, or those of the offices with these platform ids.
    public List<Programme> list(boolean all, Set<UUID> platforms, @Nullable Cursor after, int limit) {
        return jdbc.sql("""
                select *, to_json(store_ids) as stores from programme
                where (:all or platform_id = any(:platforms))
                  and (:afterId::uuid is null or (created_at, id) < (:afterAt::timestamptz, :afterId::uuid))
                order by created_at desc, id desc
                limit :limit
                """)
                .param("all", all)
                .param("platforms", platforms.toArray(UUID[]::new))
                .param("afterId", after == null ? null : after.id())
                .param("afterAt", after == null ? null : Row.utc(after.at()))
                .param("limit", limit)
                .query(Row.to(Programmes::programme))
                .list();
    }

    /// Serialises changes of the programme's members until the transaction ends. Orders do not wait for it.
    void lockMembers(UUID id) {
        jdbc.sql("select id from programme where id = :id for no key update")
                .param("id", id)
                .query(UUID.class)
                .single();
    }

    private static Programme programme(Row row) throws SQLException {
        return new Programme(
                row.uuid("id"),
                row.uuid("platform_id"),
                row.names(),
                List.of(Rows.read(row.text("stores"), UUID[].class)),
                LocalDate.parse(row.text("starts_on")),
                row.findText("ends_on").map(LocalDate::parse).orElse(null),
                WireValues.constant(RenewalPeriod.class, row.text("period")),
                List.of(Rows.read(row.text("weekdays"), DayOfWeek[].class)),
                List.of(Rows.read(row.text("goods"), Programme.Good[].class)),
                row.number("version"),
                row.instant("created_at"));
    }
}
