package io.yike.order.rounds;

import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import io.yike.order.erasure.OrganiserData;
import io.yike.order.rounds.domain.Organiser;
import io.yike.order.rounds.domain.PickupPoint;
import io.yike.order.wire.Wire;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores pickup points and their organisers. Lock a point before changing it.
@Repository
public class PickupPoints {

    private static final String SELECT = """
            select p.*, o.id as organiser_id, o.resident_id, o.name as organiser_name, o.since, o.until
            from pickup_point p left join organiser o on o.pickup_point_id = p.id and o.until is null
            """;

    private final JdbcClient jdbc;

    PickupPoints(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void add(UUID id, UUID storeId, PickupPoint.Terms terms, Instant now) {
        withTerms("""
                        insert into pickup_point (id, store_id, name, second_name, latitude, longitude, directions,
                            share_basis_points, created_at, version)
                        values (:id, :storeId, :name, :secondName, :latitude, :longitude, :directions, :share, :now, 1)
                        """, id, terms)
                .param("storeId", storeId)
                .param("now", Row.utc(now))
                .update();
    }

    void save(UUID id, PickupPoint.Terms terms) {
        withTerms("""
                        update pickup_point set name = :name, second_name = :secondName, latitude = :latitude,
                            longitude = :longitude, directions = :directions, share_basis_points = :share,
                            version = version + 1
                        where id = :id
                        """, id, terms).update();
    }

    private JdbcClient.StatementSpec withTerms(String sql, UUID id, PickupPoint.Terms terms) {
        return jdbc.sql(sql)
                .param("id", id)
                .param("name", terms.name())
                .param("secondName", terms.secondName())
                .param("latitude", terms.point().latitude())
                .param("longitude", terms.point().longitude())
                .param("directions", terms.directions())
                .param("share", terms.shareBasisPoints());
    }

    void retire(UUID id, Instant now) {
        jdbc.sql("update pickup_point set retired_at = :now, directions = null where id = :id and retired_at is null")
                .param("id", id)
                .param("now", Row.utc(now))
                .update();
    }

    /// Replaces the point's invitation.
    ///
    /// @param token null for none
    /// @param expiresAt null if the token has been used
    void saveInvitation(UUID id, @Nullable String token, @Nullable Instant expiresAt) {
        jdbc.sql("""
                        update pickup_point
                        set invitation_hash = sha256(convert_to(:token::text, 'UTF8')), invitation_expires_at = :expiresAt
                        where id = :id
                        """)
                .param("id", id)
                .param("token", token)
                .param("expiresAt", WireValues.timeOrNull(expiresAt))
                .update();
    }

    /// Revokes the store's unused invitations that expire before this time.
    void revokeInvitations(UUID storeId, Instant expiringBefore) {
        jdbc.sql("""
                        update pickup_point set invitation_hash = null, invitation_expires_at = null
                        where store_id = :storeId and invitation_expires_at < :before
                        """)
                .param("storeId", storeId)
                .param("before", Row.utc(expiringBefore))
                .update();
    }

    /// Finds the point whose last invitation has this token, even if it is used or expired.
    Optional<PickupPoint> findByToken(UUID id, String token) {
        return jdbc.sql(SELECT + "where p.id = :id and p.invitation_hash = sha256(convert_to(:token, 'UTF8'))")
                .param("id", id)
                .param("token", token)
                .query(Row.to(PickupPoints::point))
                .optional();
    }

    void addOrganiser(UUID id, Organiser organiser) {
        jdbc.sql("""
                        insert into organiser (id, pickup_point_id, resident_id, name, since)
                        values (:organiserId, :id, :residentId, :name, :since)
                        """)
                .param("organiserId", organiser.id())
                .param("id", id)
                .param("residentId", organiser.residentId())
                .param("name", organiser.name())
                .param("since", Row.utc(organiser.since()))
                .update();
    }

    void endOrganiser(UUID id, Instant now) {
        jdbc.sql("update organiser set until = :now where pickup_point_id = :id and until is null")
                .param("id", id)
                .param("now", Row.utc(now))
                .update();
    }

    public Optional<PickupPoint> find(UUID id) {
        return jdbc.sql(SELECT + "where p.id = :id")
                .param("id", id)
                .query(Row.to(PickupPoints::point))
                .optional();
    }

    /// Returns a point at which this store can open a round.
    ///
    /// @throws ProblemException 422 if it has no such point
    public PickupPoint getInUse(UUID id, UUID storeId) {
        return find(id).filter(point -> point.storeId().equals(storeId) && !point.isRetired())
                .orElseThrow(() ->
                        Wire.refused("pickup_point_unknown", "The store has no such pickup point", "pickupPointId"));
    }

    /// Locks the point until the transaction ends. A second statement reads it, to see the previous holder's organiser.
    Optional<PickupPoint> findLocked(UUID id) {
        jdbc.sql("select id from pickup_point where id = :id for no key update")
                .param("id", id)
                .query(UUID.class)
                .optional();
        return find(id);
    }

    /// Keeps the point from being changed until the transaction ends.
    void lockShared(UUID id) {
        jdbc.sql("select id from pickup_point where id = :id for share")
                .param("id", id)
                .query(UUID.class)
                .single();
    }

    /// Whether the point has a round or a bag that has not ended.
    boolean isInUse(UUID id, Instant now) {
        return jdbc.sql("select " + OrganiserData.POINT_IS_IN_USE + "from pickup_point p where p.id = :id")
                .param("id", id)
                .param("now", Row.utc(now))
                .query(Boolean.class)
                .single();
    }

    /// Lists the points of a store, or else those that these residents have organised since a time, newest first.
    public List<PickupPoint> list(
            @Nullable UUID storeId, Set<UUID> residentIds, Instant since, @Nullable Cursor after, int limit) {
        String scope = storeId != null ? "where p.store_id = :storeId " : """
                where p.id in (select pickup_point_id from organiser
                    where resident_id = any(:residents) and (until is null or until > :since))
                """;
        return jdbc.sql(SELECT + scope + """
                        and (:afterAt::timestamptz is null or (p.created_at, p.id) < (:afterAt, :afterId::uuid))
                        order by p.created_at desc, p.id desc limit :limit
                        """)
                .param("storeId", storeId)
                .param("residents", residentIds.toArray(UUID[]::new))
                .param("since", Row.utc(since))
                .param("afterAt", after == null ? null : Row.utc(after.at()))
                .param("afterId", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(PickupPoints::point))
                .list();
    }

    /// Returns the point's current and former organisers, newest first.
    public List<Organiser> organisers(UUID id) {
        return jdbc.sql("""
                        select id as organiser_id, resident_id, name as organiser_name, since, until
                        from organiser where pickup_point_id = :id order by until desc nulls first, id desc
                        """)
                .param("id", id)
                .query(Row.to(PickupPoints::organiser))
                .list();
    }

    private static PickupPoint point(Row row) throws SQLException {
        return new PickupPoint(
                row.uuid("id"),
                row.uuid("store_id"),
                new PickupPoint.Terms(
                        row.names(),
                        new Coordinate(row.real("latitude"), row.real("longitude")),
                        row.findText("directions").orElse(null),
                        row.integer("share_basis_points")),
                row.findUuid("organiser_id").isPresent() ? organiser(row) : null,
                row.findInstant("invitation_expires_at").orElse(null),
                row.instant("created_at"),
                row.findInstant("retired_at").orElse(null),
                row.number("version"));
    }

    private static Organiser organiser(Row row) throws SQLException {
        return new Organiser(
                row.uuid("organiser_id"),
                row.findUuid("resident_id").orElse(null),
                row.findText("organiser_name").orElse(null),
                row.instant("since"),
                row.findInstant("until").orElse(null));
    }
}
