package io.yike.booking.availability;

import io.yike.booking.SqlArrays;
import io.yike.booking.facilities.domain.Kind;
import io.yike.booking.facilities.domain.Resource;
import io.yike.kit.jdbc.Row;
import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import io.yike.osm.Earth;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds resources by location, kind and features.
@Repository
public class NearbyResources {

    /// The centre and the radius of a search.
    ///
    /// @param lat the latitude in WGS 84
    public record Place(double lat, double lng, int withinMetres) {}

    /// A resource that a search found, with its distance.
    ///
    /// @param metres the straight-line distance; null if the search has no place
    /// @param context the facility's names and the resource's details, for the text search; empty without one
    public record Match(
            UUID facilityId,
            UUID resourceId,
            @Nullable Integer metres,
            BilingualName names,
            String context,
            List<String> categories,
            int capacity)
            implements Named {}

    /// The conditions on a resource that the database checks.
    ///
    /// @param features the features that it must have
    /// @param withoutFeatures the features that it must not have
    /// @param people the number of people that it must hold
    /// @param isOpenToAll whether to leave out resources that are limited to a group
    public record Filter(
            @Nullable Kind kind,
            Set<String> features,
            Set<String> withoutFeatures,
            @Nullable Integer people,
            boolean isOpenToAll) {}

    /// The largest radius that the contract allows a service at home.
    private static final int MAX_VISIT_METRES = 50_000;

    private final JdbcClient jdbc;

    NearbyResources(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns all bookable resources that pass the filter, nearest first, or by name without a place. Services at home
    /// are returned only for their feature, and only if their own radius reaches the place.
    public List<Match> list(@Nullable Place place, Filter filter, boolean withContext) {
        return query(place, filter, withContext, "")
                .query(Row.to(NearbyResources::match))
                .list();
    }

    /// Returns all stalls of the facilities that may be open in this period, nearest first. The range of days is
    /// widened, because they are local dates and an opening period may end on the next day.
    public List<Match> listStalls(@Nullable Place place, Span period) {
        String hasDate = """
                and (cardinality(open_week) > 0 or exists (select from special_day
                    where facility_id = facility.id and day between :first and :last and cardinality(open_day) > 0))
                """;
        return query(place, new Filter(Kind.ITEMS, Set.of(Resource.STALL), Set.of(), null, false), false, hasDate)
                .param(
                        "first",
                        LocalDate.ofInstant(period.start(), ZoneOffset.UTC).minusDays(2))
                .param("last", LocalDate.ofInstant(period.end(), ZoneOffset.UTC).plusDays(1))
                .query(Row.to(NearbyResources::match))
                .list();
    }

    /// Builds the query for resources near a place. Distances are great-circle distances (haversine formula) on
    /// the sphere of [Earth]. A degree of latitude has the same length everywhere, so an index narrows the search
    /// by latitude first. Longitude is not used for that, because meridians converge. The facilities are
    /// materialized, so that their distances and names are not computed again for each resource. ASCII names skip
    /// `normalize`, which would leave them unchanged and take a third of the query's time.
    private JdbcClient.StatementSpec query(
            @Nullable Place place, Filter filter, boolean withContext, String facilityFilter) {
        boolean isForVisits = filter.features().contains(Resource.VISIT);
        int within = place == null ? 0 : place.withinMetres();
        return jdbc.sql("""
                        with far as materialized (
                            select facility.id, facility.name, facility.second_name,
                                lower(normalize(facility.name, nfd) collate pg_c_utf8) as sort_name,
                                case when :lat::double precision is null then null
                                    else 2 * :earthRadius * asin(least(1, sqrt(
                                        sin(radians(lat - :lat) / 2) ^ 2
                                        + cos(radians(:lat)) * cos(radians(lat)) * sin(radians(lng - :lng) / 2) ^ 2)))
                                end as metres
                            from facility
                            where not retired %s and (:lat::double precision is null
                                or lat between :lat - degrees(:reach / :earthRadius) and :lat + degrees(:reach / :earthRadius)))
                        select resource.facility_id, resource.id, round(far.metres)::int as metres, resource.name,
                            resource.second_name, resource.categories, resource.capacity,
                            case when :withContext then concat_ws(', ', far.name, far.second_name, details, second_details)
                                else '' end as context
                        from far join resource on resource.facility_id = far.id
                        where (far.metres is null or far.metres <= coalesce(visit_metres, :within))
                            and not resource.retired and (:isForVisits or visit_metres is null)
                            and (:kind::text is null or resource.kind = :kind) and resource.features @> :features::text[]
                            and (not :isOpenToAll or resource.groups = '{}')
                            and not resource.features && :withoutFeatures::text[] and resource.capacity >= :people
                        order by far.metres, far.sort_name,
                            lower(case when octet_length(resource.name) = length(resource.name) then resource.name
                                else normalize(resource.name, nfd) end collate pg_c_utf8),
                            resource.id
                        """.formatted(facilityFilter))
                .param("earthRadius", Earth.RADIUS_METRES)
                .param("lat", place == null ? null : place.lat())
                .param("lng", place == null ? 0.0 : place.lng())
                .param("within", within)
                .param("reach", isForVisits ? MAX_VISIT_METRES : within)
                .param("isForVisits", isForVisits)
                .param("kind", WireValues.wireValueOrNull(filter.kind()))
                .param("features", SqlArrays.toArray(filter.features()))
                .param("withoutFeatures", SqlArrays.toArray(filter.withoutFeatures()))
                .param("people", Objects.requireNonNullElse(filter.people(), 0))
                .param("isOpenToAll", filter.isOpenToAll())
                .param("withContext", withContext);
    }

    private static Match match(Row row) throws SQLException {
        return new Match(
                row.uuid("facility_id"),
                row.uuid("id"),
                row.findInteger("metres").orElse(null),
                row.names(),
                row.text("context"),
                row.texts("categories"),
                row.integer("capacity"));
    }
}
