package io.yike.benchmarks.booking;

import io.yike.booking.BookingSettings;
import io.yike.booking.availability.FindFreeTimes;
import io.yike.booking.availability.NearbyResources;
import io.yike.booking.availability.Occupancy;
import io.yike.booking.availability.SearchResources;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Condition;
import io.yike.booking.facilities.domain.Description;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.FairLimits;
import io.yike.booking.facilities.domain.Kind;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Rules;
import io.yike.booking.facilities.domain.Unit;
import io.yike.engines.TemporaryPostgres;
import io.yike.kit.jdbc.Row;
import io.yike.kit.name.BilingualName;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.time.Span;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.charset.StandardCharsets;
import java.security.CodeSource;
import java.sql.SQLException;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import tools.jackson.databind.json.JsonMapper;

/// A facility with 200 rooms and a given number of bookings, in its own PostgreSQL. The busiest room has one in twenty
/// of the bookings. Free times are computed by booking-service's real code and schema, over one connection.
public final class BookedFacility implements AutoCloseable {

    public static final int ROOMS = 200;

    private static final Instant NOW = Instant.parse("2026-11-23T00:00:00Z");
    private static final Duration HORIZON = Duration.ofDays(90);
    private static final int BOOKINGS_PER_BUSIEST_ROOM_BOOKING = 20;

    private final TemporaryPostgres postgres;
    private final SingleConnectionDataSource connection;
    private final JdbcClient jdbc;
    private final Resources resources;
    private final FindFreeTimes findFreeTimes;
    private final SearchResources searchResources;
    private final Facility facility;
    private final UUID busiestRoomId;

    private BookedFacility(TemporaryPostgres postgres, SingleConnectionDataSource connection, int bookings) {
        this.postgres = postgres;
        this.connection = connection;
        this.jdbc = JdbcClient.create(connection);
        JdbcTemplate jdbcTemplate = new JdbcTemplate(connection);
        migrations().forEach(jdbcTemplate::execute);
        Clock clock = Clock.fixed(NOW, ZoneOffset.UTC);
        Facilities facilities = instantiate(Facilities.class, jdbc);
        this.resources = instantiate(Resources.class, jdbc, JsonMapper.shared());
        Occupancy occupancy = instantiate(Occupancy.class, jdbc, settings());
        this.findFreeTimes = instantiate(FindFreeTimes.class, resources, occupancy, settings(), clock);
        this.searchResources = instantiate(
                SearchResources.class,
                instantiate(NearbyResources.class, jdbc),
                facilities,
                resources,
                findFreeTimes,
                clock);
        this.facility = facility();
        facilities.add(facility);
        List<UUID> rooms =
                IntStream.range(0, ROOMS).mapToObj(BookedFacility::roomId).toList();
        rooms.forEach(id -> resources.add(room(id)));
        this.busiestRoomId = rooms.getFirst();
        book(bookings);
    }

    /// Starts a database and creates the facility in it.
    ///
    /// @param bookings the number of bookings, all in the future
    public static BookedFacility of(int bookings) throws IOException {
        TemporaryPostgres postgres = TemporaryPostgres.start("shared_buffers=512MB");
        DataSource database = postgres.dataSource();
        try {
            return new BookedFacility(
                    postgres, new SingleConnectionDataSource(database.getConnection(), true), bookings);
        } catch (SQLException | RuntimeException failure) {
            postgres.close();
            throw new IOException("The house could not be built", failure);
        }
    }

    /// Loads the busiest room and computes its free times for 90 days, as the service's endpoint does.
    public List<Span> freeTimesOfOne() {
        Resource room = resources.find(busiestRoomId).orElseThrow();
        return findFreeTimes.free(
                facility, new FindFreeTimes.RequestedResource(room, 1), new Span(NOW, NOW.plus(HORIZON)));
    }

    /// The baseline: one indexed query of the claims from which the free times are computed.
    public List<Span> rowsOfOne() {
        return rows(List.of(busiestRoomId), NOW.plus(HORIZON));
    }

    /// Loads all resources and computes their free times for a week, as the service's feed does.
    public Map<UUID, List<Span>> freeTimesOfAll() {
        return findFreeTimes.freeByResource(
                facility, resources.list(facility.id()), new Span(NOW, NOW.plus(Duration.ofDays(7))));
    }

    /// The baseline: one indexed query of the claims from which the free times are computed.
    public List<Span> rowsOfAll() {
        return rows(IntStream.range(0, ROOMS).mapToObj(BookedFacility::roomId).toList(), NOW.plus(Duration.ofDays(7)));
    }

    /// Adds tools in 20 categories, each with one unit. Every second one is on loan over the next weekend.
    void addTools(int count) {
        for (int number = 0; number < count; number++) {
            UUID id = UUID.nameUUIDFromBytes(("tool " + number).getBytes(StandardCharsets.UTF_8));
            Resource.Profile room = room(id).profile();
            var description = new Description(null, null, null, null, List.of("Category " + number % 20), List.of());
            resources.add(new Resource(
                    id,
                    facility.id(),
                    Kind.ITEMS,
                    null,
                    Resource.Profile.named("Tool " + id, room.rules()).with(description, room.rules(), null),
                    false,
                    List.of(),
                    List.of(),
                    1,
                    NOW));
            resources.addUnit(new Unit(id, id, facility.id(), String.valueOf(number), Condition.GOOD, false));
        }
        jdbc.sql("""
                        with lent as (select id from unit where code::int % 2 = 0),
                        booked as (
                            insert into booking (id, facility_id, resident_id, during, people, state, version, booked_by, created_at)
                            select id, :facility, id, tstzrange(:now, :due), 1, 'confirmed', 1, 'benchmark', :now from lent),
                        lines as (
                            insert into booking_line (booking_id, line, resource_id, quantity) select id, 0, id, 1 from lent)
                        insert into claim (id, booking_id, line, resource_id, unit_id, blocked, active)
                        select id, id, 0, id, id, tstzrange(:now, :due), true from lent
                        """)
                .param("facility", facility.id())
                .param("now", NOW.atOffset(ZoneOffset.UTC))
                .param("due", NOW.plus(Duration.ofDays(7)).atOffset(ZoneOffset.UTC))
                .update();
        jdbc.sql("analyze").update();
    }

    /// Returns the first page of the tools nearby that are free on Saturday, with the counts by category.
    SearchResources.Results freeOnSaturday(int pageSize) {
        Instant saturday = LocalDate.ofInstant(NOW, facility.zone())
                .with(TemporalAdjusters.next(DayOfWeek.SATURDAY))
                .atStartOfDay(facility.zone())
                .toInstant();
        var search = new SearchResources.Search(
                new NearbyResources.Place(facility.lat(), facility.lng(), 5_000),
                new NearbyResources.Filter(Kind.ITEMS, Set.of(), Set.of(Resource.STALL), null, false),
                new Span(saturday, saturday.plus(Duration.ofDays(1))),
                null,
                1,
                null,
                null);
        return searchResources.search(search, null, pageSize);
    }

    private List<Span> rows(List<UUID> rooms, Instant until) {
        return jdbc.sql("""
                        select lower(blocked) as start, upper(blocked) as finish from claim
                        where active and resource_id = any(:ids) and blocked && tstzrange(:start, :end)
                        """)
                .param("ids", rooms.toArray(UUID[]::new))
                .param("start", NOW.atOffset(ZoneOffset.UTC))
                .param("end", until.atOffset(ZoneOffset.UTC))
                .query(Row.to(row -> new Span(row.instant("start"), row.instant("finish"))))
                .list();
    }

    /// Inserts consecutive one-hour bookings: one in twenty in the first room, and the rest spread over all rooms.
    private void book(int bookings) {
        jdbc.sql("""
                        insert into booking (id, facility_id, resident_id, during, people, state, version, booked_by, created_at)
                        select gen_random_uuid(), :facility, gen_random_uuid(),
                            tstzrange(start, start + interval '1 hour'), 1, 'confirmed', 1, 'benchmark', :now
                        from (select :now::timestamptz + number * interval '2 hours' as start
                            from generate_series(0, :number - 1) number) times
                        """)
                .param("facility", facility.id())
                .param("now", NOW.atOffset(ZoneOffset.UTC))
                .param("number", bookings)
                .update();
        jdbc.sql("""
                        create temporary table placed as
                        select id, number, room, row_number() over (partition by room order by number) - 1 as place,
                            count(*) over (partition by room) as many
                        from (select id, number, case when number % :busiest = 0 then 0 else number % :rooms end as room
                            from (select id, row_number() over () as number from booking) numbered) spread
                        """)
                .param("busiest", BOOKINGS_PER_BUSIEST_ROOM_BOOKING)
                .param("rooms", ROOMS)
                .update();
        jdbc.sql("""
                        insert into booking_line (booking_id, line, resource_id, quantity)
                        select id, 0, ('00000000-0000-7000-8000-' || lpad(to_hex(room + 1), 12, '0'))::uuid, 1 from placed
                        """).update();
        jdbc.sql("""
                        insert into claim (id, booking_id, line, resource_id, unit_id, blocked, active)
                        select gen_random_uuid(), placed.id, 0, line.resource_id, line.resource_id,
                            tstzrange(start, start + interval '1 hour'), true
                        from placed join booking_line line on line.booking_id = placed.id,
                            lateral (select :now::timestamptz
                                + floor(place * (90.0 * 24) / many) * interval '1 hour' as start) times
                        """).param("now", NOW.atOffset(ZoneOffset.UTC)).update();
        jdbc.sql("analyze").update();
    }

    private static UUID roomId(int number) {
        return UUID.fromString("00000000-0000-7000-8000-%012x".formatted(number + 1));
    }

    private static Facility facility() {
        return new Facility(
                new UUID(0x7000, 0x8000_0000_0000_0001L),
                new BilingualName("House", null),
                null,
                null,
                null,
                31.23,
                121.47,
                ZoneId.of("Asia/Shanghai"),
                new OpeningHours(
                        Arrays.stream(DayOfWeek.values())
                                .collect(Collectors.toMap(
                                        Function.identity(), _ -> List.of(new Opening(8 * 60, 22 * 60)))),
                        Map.of()),
                Map.of(),
                FairLimits.none(),
                null,
                false,
                1,
                NOW);
    }

    private Resource room(UUID id) {
        Rules rules = new Rules(
                Duration.ofMinutes(30),
                Duration.ofMinutes(30),
                Duration.ofHours(4),
                Duration.ZERO,
                100,
                Duration.ZERO,
                Duration.ZERO,
                Duration.ofMinutes(15),
                10,
                Set.of(),
                null,
                null,
                null,
                null,
                false,
                false,
                null,
                null);
        return new Resource(
                id,
                facility.id(),
                Kind.ROOM,
                null,
                new Resource.Profile(
                        "Room " + id,
                        Description.NONE,
                        List.of(),
                        List.of(),
                        List.of(),
                        rules,
                        List.of(),
                        null,
                        null,
                        null),
                false,
                List.of(),
                List.of(),
                1,
                NOW);
    }

    private static BookingSettings settings() {
        Duration anyDuration = Duration.ofMinutes(10);
        return new BookingSettings(
                anyDuration,
                anyDuration,
                anyDuration,
                anyDuration,
                Duration.ofHours(1),
                Duration.ofDays(3),
                Duration.ofDays(1),
                3,
                Duration.ofDays(14),
                "CNY",
                anyDuration,
                anyDuration,
                anyDuration,
                anyDuration,
                5,
                anyDuration);
    }

    /// Instantiates a class of booking-service by reflection, because its constructor is not public.
    private static <T> T instantiate(Class<T> type, Object... parts) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            return Objects.requireNonNull(type.cast(constructor.newInstance(parts)));
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException("booking-service is not as it was: " + type, changed);
        }
    }

    /// Returns the shared migrations and then booking-service's own, in order. Other services on the class path use the
    /// same folder name, so their scripts are filtered out.
    private static List<String> migrations() {
        CodeSource source =
                Objects.requireNonNull(Resources.class.getProtectionDomain().getCodeSource());
        List<String> scripts = new ArrayList<>(scripts("db/kit", ""));
        scripts.addAll(scripts("db/payments", ""));
        scripts.addAll(scripts("db/migration", String.valueOf(source.getLocation())));
        return scripts;
    }

    /// Parses a migration's version into numbers, so that `V000.10` sorts after `V000.9`, as in Flyway.
    private static int[] version(String migration) {
        return Arrays.stream(migration.substring(1, migration.indexOf("__")).split("[.]", -1))
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    /// Reads the migration scripts of a class path folder, in version order.
    /// @param urlPart the text that a script's URL must contain
    private static List<String> scripts(String folder, String urlPart) {
        List<String> scripts = new ArrayList<>();
        try {
            for (var script : Arrays.stream(
                            new PathMatchingResourcePatternResolver().getResources("classpath*:" + folder + "/V*.sql"))
                    .sorted((a, b) -> Arrays.compare(
                            version(String.valueOf(a.getFilename())), version(String.valueOf(b.getFilename()))))
                    .toList()) {
                if (script.getURL().toString().contains(urlPart)) {
                    // Remove CONCURRENTLY: each script runs in one transaction here, where that
                    // option is not allowed.
                    scripts.add(script.getContentAsString(StandardCharsets.UTF_8)
                            .replaceAll("(?i)(INDEX)\\s+CONCURRENTLY", "$1"));
                }
            }
        } catch (IOException unreadable) {
            throw new IllegalStateException("The schema of booking-service", unreadable);
        }
        return scripts;
    }

    @Override
    public void close() throws IOException {
        connection.destroy();
        postgres.close();
    }
}
