package io.yike.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.jdbc.Row;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/// Runs a seeded mix of desk loans, earlier loans, online bookings, partial returns, damage, renewals, closures, links
/// and erasures against a model of where each unit is. The shed closes for lunch. `-Dyike.lending.histories=50` runs
/// more, and `-Dyike.lending.seed=N` starts at another seed.
class LendingHistoriesIT extends AtTheToolShed {

    private static final int STEPS = 150;
    private static final int LUNCH = 13;
    private static final Duration GRACE = Duration.ofDays(3);

    @Autowired
    private EventSender sender;

    private final List<UUID> tools = new ArrayList<>();
    private final List<UUID> units = new ArrayList<>();
    private final List<Person> people = new ArrayList<>();
    private final Map<UUID, Loan> loansByUnit = new LinkedHashMap<>();
    private final List<Loan> reservations = new ArrayList<>();
    private final List<String> history = new ArrayList<>();
    /// The statuses that the desk has shown for lent units.
    private final Set<String> seen = new TreeSet<>();
    private final Map<UUID, UUID> toolsByUnit = new HashMap<>();
    /// The units that came back `damaged` or were `lost`.
    private final Map<UUID, String> unusable = new LinkedHashMap<>();
    private final Set<String> closedDays = new TreeSet<>();
    /// The keeper's copy of the tools, which only the facility's changes update.
    private final Map<String, JsonNode> toolsAtDesk = new HashMap<>();
    private String revision = "";
    private int facilityVersion = 1;
    private Random random = new Random(0);
    private int days;

    /// Lets a search find only this history's tools.
    private final String name = "tool" + UUID.randomUUID().toString().replace("-", "");

    /// A person with an account, whose phone number the keeper may have typed into a record.
    private static final class Person {

        private final UUID account = UUID.randomUUID();
        private final String name = "Borrower " + UUID.randomUUID();
        private final String phone = ToolShed.newPhone();
        private @Nullable UUID recordId;

        boolean isLinked() {
            return account.equals(recordId);
        }
    }

    private record Loan(UUID id, Person person, boolean isAtDesk) {

        UUID residentId() {
            return isAtDesk ? Objects.requireNonNull(person.recordId) : person.account;
        }
    }

    static LongStream seeds() {
        long first = Long.getLong("yike.lending.seed", 1);
        return LongStream.range(first, first + Long.getLong("yike.lending.histories", 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keepsItsInvariants(long seed) {
        random = new Random(seed);
        saveHours();
        for (int count : List.of(1, 1, 2, 5)) {
            UUID tool = facility.items(name + " " + tools.size(), count);
            tools.add(tool);
            unitsOf(tool).forEach(unit -> units.add(UUID.fromString(unit)));
            units.forEach(unit -> toolsByUnit.putIfAbsent(unit, tool));
        }
        IntStream.range(0, 6).forEach(_ -> addPerson());
        List<Supplier<String>> actions = List.of(
                () -> lend(false),
                () -> lend(false),
                () -> lend(true),
                this::reserve,
                this::collect,
                this::borrowTwo,
                this::giveBack,
                this::giveBack,
                this::renew,
                this::repair,
                this::closeADay,
                this::link,
                this::eraseRecord,
                this::eraseAccount,
                this::nextDay);
        try {
            for (int step = 0; step < STEPS; step++) {
                history.add(pick(actions).get());
                assertInvariants();
                assertWhatTheDeskSays();
                assertWhatSearchSays();
            }
        } catch (AssertionError failure) {
            throw new AssertionError("Seed " + seed + " fails after " + history, failure);
        }
        assertThat(history).contains("lend 201", "earlier 201", "reserve 201", "return 200", "renew 200");
        assertThat(history).contains("partial return 200", "close a due day");
        assertThat(seen).contains("out", "overdue");
        assertThat(history).anyMatch(step -> step.endsWith(" at " + LUNCH));
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private void addPerson() {
        Person person = new Person();
        reachable(person.account, person.phone);
        people.add(person);
    }

    private ApiClient as(Person person) {
        return api.as(TestFacility.resident(person.account));
    }

    private String lend(boolean isEarlier) {
        UUID unit = pick(units);
        Person person = pick(people);
        Map<String, Object> request = new HashMap<>(
                person.recordId == null
                        ? Map.of("borrower", Map.of("name", person.name, "phone", person.phone))
                        : Map.of("residentId", person.recordId));
        if (isEarlier) {
            request.put("startedOn", day(days - 1 - random.nextInt(12)));
        }
        String foreseen = shed.preview(unit, request).text("/units/0/refusal");
        ApiResponse lent = shed.tryToLend(unit, request);
        assertThat(lent.code()).as("the preview's refusal").isEqualTo(foreseen);
        if (loansByUnit.containsKey(unit)) {
            assertThat(lent.code()).isEqualTo("unit_is_out");
        } else if (unusable.containsKey(unit)) {
            assertThat(lent.code()).isEqualTo("unit_out_of_service");
        } else if (isEarlier || !Set.of("unit_needed", "reserved_already").contains(lent.code())) {
            person.recordId = UUID.fromString(ok(lent).text("/borrower/residentId"));
            loansByUnit.put(unit, new Loan(UUID.fromString(lent.text("/bookings/0/bookingId")), person, true));
        }
        return (isEarlier ? "earlier " : "lend ") + lent.status();
    }

    private String reserve() {
        return reserve(pick(people), pick(tools), day(days + random.nextInt(10)), 1 + random.nextInt(2));
    }

    /// Makes a loan that can be returned in part, which a desk loan cannot.
    private String borrowTwo() {
        String reserved = reserve(pick(people), tools.getLast(), day(days), 2);
        return reserved.equals("reserve 201") ? collect(reservations.getLast()) : reserved;
    }

    private String reserve(Person person, UUID tool, String day, int quantity) {
        boolean isShownAsFree = freeDays(tool, quantity).contains(day);
        ApiResponse held =
                as(person).post("/v1/resources/" + tool + "/loans", Map.of("day", day, "quantity", quantity));
        assertThat(held.code())
                .as("a day that is shown as free: %s", isShownAsFree)
                .isIn(
                        isShownAsFree
                                ? List.of("", "loan_overdue")
                                : List.of("taken", "loan_overdue", "closed", "too_soon", "quantity_too_large"));
        if (held.code().equals("loan_overdue")) {
            assertThat(loansByUnit.values())
                    .as("only the account's own loans block it")
                    .anyMatch(loan -> loan.residentId().equals(person.account));
        }
        if (held.status() == 201) {
            Loan reservation = new Loan(UUID.fromString(held.text("/bookingId")), person, false);
            ok(as(person).post(path(reservation.id()) + "/confirm", NOTHING));
            reservations.add(reservation);
        }
        return "reserve " + held.status();
    }

    private String collect() {
        reservations.removeIf(it -> !facility.state(it.id()).equals("confirmed"));
        return reservations.isEmpty() ? "nothing reserved" : collect(pick(reservations));
    }

    private String collect(Loan loan) {
        ApiResponse out = keeper.post(path(loan.id()) + "/hand-out", NOTHING);
        assertThat(out.status()).as(out.body()).isIn(200, 409);
        if (out.status() == 200) {
            out.json()
                    .at("/lines/0/units")
                    .forEach(unit -> assertThat(loansByUnit.put(
                                    UUID.fromString(unit.path("unitId").asString()), loan))
                            .as("the unit's other loan")
                            .isNull());
        }
        return "collect " + out.status();
    }

    private String giveBack() {
        if (loansByUnit.isEmpty()) {
            return "nothing out";
        }
        UUID unit = pick(List.copyOf(loansByUnit.keySet()));
        Loan loan = Objects.requireNonNull(loansByUnit.remove(unit));
        String fate = pick(List.of("good", "good", "good", "good", "good", "good", "damaged", "lost"));
        ApiResponse back = ok(keeper.post(
                path(loan.id()) + "/take-back",
                Map.of(
                        "units",
                        List.of(Map.of(
                                "unitId",
                                unit,
                                "condition",
                                fate.equals("good") ? "good" : "damaged",
                                "lost",
                                fate.equals("lost"))))));
        if (!fate.equals("good")) {
            unusable.put(unit, fate);
        }
        assertThat(back.text("/state").equals("completed")).isNotEqualTo(loansByUnit.containsValue(loan));
        return (loansByUnit.containsValue(loan) ? "partial return " : "return ") + back.status();
    }

    private String repair() {
        if (unusable.isEmpty()) {
            return "nothing broken";
        }
        UUID unit = pick(List.copyOf(unusable.keySet()));
        unusable.remove(unit);
        return "repair "
                + ok(keeper.put("/v1/units/" + unit, Map.of("condition", "good", "retired", false)))
                        .status();
    }

    private String closeADay() {
        List<String> dueDays = ids("""
                select distinct (upper(during) at time zone 'Asia/Shanghai')::date::text as id from booking
                where facility_id = :facilityId and state = 'in_use'
                    and upper(during) > :now::timestamptz + interval '12 hours'
                order by 1
                """);
        String day = !dueDays.isEmpty() && random.nextBoolean() ? pick(dueDays) : day(days + 1 + random.nextInt(20));
        closedDays.add(day);
        saveHours();
        return dueDays.contains(day) ? "close a due day" : "close " + day;
    }

    private void saveHours() {
        Map<String, Object> profile = TestFacility.profile();
        profile.put(
                "hours",
                Map.of(
                        "weekly",
                                TestFacility.everyDay().stream()
                                        .map(each -> each.getOrDefault("day", ""))
                                        .flatMap(day -> Stream.of(
                                                Map.of("day", day, "from", "09:00", "to", "12:00"),
                                                Map.of("day", day, "from", "14:00", "to", "17:00")))
                                        .toList(),
                        "exceptions",
                                closedDays.stream()
                                        .map(day -> Map.of("date", day, "openings", List.of()))
                                        .toList()));
        facility.edit(shed.path, facilityVersion++, profile);
    }

    private String renew() {
        if (loansByUnit.isEmpty()) {
            return "nothing out";
        }
        Loan loan = pick(List.copyOf(loansByUnit.values()));
        boolean byKeeper = random.nextBoolean();
        ApiClient caller = byKeeper ? keeper : as(loan.person());
        ApiResponse terms = caller.get(path(loan.id()) + "/renewal-terms");
        if (!byKeeper && !loan.residentId().equals(loan.person().account)) {
            assertThat(terms.status())
                    .as("an unlinked loan, for the owner of its number")
                    .isEqualTo(404);
            return "renew 404";
        }
        ApiResponse renewed =
                caller.post(path(loan.id()) + "/renew", Map.of("end", ok(terms).text("/end")));
        assertThat(renewed.code()).isEqualTo(terms.text("/refusal"));
        return "renew " + renewed.status();
    }

    private String link() {
        Person person = pick(people);
        int status = link(person.account, "accept", person.name).status();
        assertThat(status).isEqualTo(person.recordId == null || person.isLinked() ? 404 : 204);
        if (status == 204) {
            person.recordId = person.account;
        }
        return "link " + status;
    }

    private boolean hasLoans(UUID residentId) {
        return loansByUnit.values().stream().anyMatch(loan -> loan.residentId().equals(residentId));
    }

    private String eraseRecord() {
        Person person = pick(people);
        UUID recordId = person.recordId;
        if (recordId == null) {
            return "no record";
        }
        ApiResponse erased = keeper.delete(shed.path + "/borrowers/" + recordId + "?cancelsAtMost=1000");
        if (person.isLinked() || hasLoans(recordId)) {
            assertThat(erased.code()).isEqualTo(person.isLinked() ? "borrower_linked" : "borrower_has_loans");
        } else {
            assertThat(erased.status()).isEqualTo(204);
            person.recordId = null;
            assertThat(AtHome.tablesWith(jdbc, person.name)).isEmpty();
        }
        return "erase record " + erased.status();
    }

    private String eraseAccount() {
        Person person = pick(people);
        if (!person.isLinked() || hasLoans(person.account)) {
            return "account stays";
        }
        eraseAccount(sender, person.account);
        assertThat(AtHome.tablesWith(jdbc, person.name)).isEmpty();
        people.remove(person);
        addPerson();
        return "erase account";
    }

    /// Waits for the deadlines that change a state, so that a seed repeats its history.
    private String nextDay() {
        days += 1 + random.nextInt(3);
        int hour = pick(List.of(10, LUNCH, LUNCH, 15));
        goTo(days, hour);
        eventually(() -> assertThat(ids("""
                select id from booking where facility_id = :facilityId
                    and (state = 'in_use' and upper(during) < :now
                        or state = 'confirmed' and lower(during) < :now::timestamptz - interval '12 hours')
                """)).isEmpty());
        return "day " + days + " at " + hour;
    }

    private List<String> ids(String query) {
        return jdbc.sql(query)
                .param("facilityId", facility.id)
                .param("now", Row.utc(clock.instant()))
                .query(Row.to(row -> row.text("id")))
                .list();
    }

    /// The time in which a booking needs units of a tool. An overdue one needs them until the end of the grace.
    private record Need(UUID tool, int quantity, Instant start, Instant end) {}

    private List<Need> needs() {
        return jdbc.sql("""
                        select id, resource_id, quantity, lower(during) as start, upper(during) as due, state
                        from booking join booking_line on booking_id = id
                        where facility_id = :id and state in ('confirmed', 'in_use', 'overdue')
                        """)
                .param("id", facility.id)
                .query(Row.to(row -> {
                    UUID id = row.uuid("id");
                    long out = loansByUnit.values().stream()
                            .filter(loan -> loan.id().equals(id))
                            .count();
                    return new Need(
                            row.uuid("resource_id"),
                            out > 0 ? Math.toIntExact(out) : row.integer("quantity"),
                            row.instant("start"),
                            row.instant("due").isAfter(clock.instant())
                                    ? row.instant("due")
                                    : clock.instant().plus(GRACE));
                }))
                .list();
    }

    private void assertWhatTheDeskSays() {
        JsonNode changes =
                ok(keeper.get(shed.path + "/changes?since=" + revision)).json();
        revision = changes.path("revision").asString();
        (changes.path("complete").asBoolean()
                        ? changes.path("resources")
                        : keeper.get(shed.path + "/resources").json().path("items"))
                .forEach(tool -> toolsAtDesk.put(tool.path("resourceId").asString(), tool));
        assertThat(toolsAtDesk.values().stream()
                        .flatMap(tool -> tool.path("units").valueStream()))
                .hasSameSizeAs(units)
                .allSatisfy(unit -> {
                    UUID id = UUID.fromString(unit.path("unitId").asString());
                    Loan loan = loansByUnit.get(id);
                    String status = unit.path("status").asString();
                    if (loan == null) {
                        assertThat(status).isEqualTo(unusable.getOrDefault(id, "on_shelf"));
                        return;
                    }
                    String due = keeper.get(path(loan.id())).text("/end");
                    assertThat(status).isEqualTo(Instant.parse(due).isAfter(clock.instant()) ? "out" : "overdue");
                    seen.add(status);
                    assertThat(unit.at("/holder/bookingId").asString())
                            .isEqualTo(loan.id().toString());
                    assertThat(unit.at("/holder/due").asString()).isEqualTo(due);
                });
        assertThat(ids("""
                        select id from booking where facility_id = :facilityId and state in ('confirmed', 'in_use')
                            and (upper(during) at time zone 'Asia/Shanghai')::time = '12:00'
                        """)).as("loans that are due at the lunch break").isEmpty();
    }

    private List<JsonNode> loanDays(UUID tool, int quantity) {
        return ok(asAnn.get("/v1/resources/" + tool + "/loan-days?quantity=" + quantity))
                .json()
                .path("items")
                .valueStream()
                .toList();
    }

    private List<String> freeDays(UUID tool, int quantity) {
        return loanDays(tool, quantity).stream()
                .filter(day -> day.path("free").asBoolean())
                .map(day -> day.path("day").asString())
                .toList();
    }

    private void assertWhatSearchSays() {
        ApiResponse found =
                ok(asAnn.get("/v1/resources?q=" + name + "&from=" + hour(days + 1, 0) + "&until=" + hour(days + 2, 0)));
        tools.forEach(tool -> assertWhatSearchSays(tool, found.body().contains(tool.toString())));
    }

    /// Checks a tool's days against the model, and the search against the tool's days.
    private void assertWhatSearchSays(UUID tool, boolean isFoundForTomorrow) {
        List<Need> needs =
                needs().stream().filter(need -> need.tool().equals(tool)).toList();
        long usable = units.stream()
                .filter(unit -> tool.equals(toolsByUnit.get(unit)) && !unusable.containsKey(unit))
                .count();
        List<JsonNode> loanDays = loanDays(tool, 1);
        for (JsonNode day : loanDays) {
            Instant start = Instant.parse(day.path("start").asString());
            Instant end = Instant.parse(day.path("end").asString());
            int peak = Stream.concat(Stream.of(start), needs.stream().map(Need::start))
                    .filter(at -> !at.isBefore(start) && at.isBefore(end))
                    .mapToInt(at -> needs.stream()
                            .filter(need ->
                                    !need.start().isAfter(at) && need.end().isAfter(at))
                            .mapToInt(Need::quantity)
                            .sum())
                    .max()
                    .orElseThrow();
            assertThat(day.path("free").asBoolean())
                    .as("%s with %s", day, needs)
                    .isEqualTo(peak < usable);
        }
        assertThat(isFoundForTomorrow)
                .as("found for tomorrow")
                .isEqualTo(loanDays.stream()
                        .anyMatch(day -> day.path("free").asBoolean()
                                && day.path("day").asString().equals(day(days + 1))));
    }

    private void assertInvariants() {
        assertThat(ids("""
                select concat_ws(' ', unit_id, booking.id, resident_id) as id
                from booking left join possession on booking_id = booking.id
                where facility_id = :facilityId and (unit_id is not null or state in ('in_use', 'overdue'))
                """))
                .as("who has which unit")
                .containsExactlyInAnyOrderElementsOf(loansByUnit.entrySet().stream()
                        .map(loan -> loan.getKey() + " " + loan.getValue().id() + " "
                                + loan.getValue().residentId())
                        .toList());
        assertThat(ids("""
                select id from booking where facility_id = :facilityId
                    and (state in ('confirmed', 'in_use', 'overdue'))
                        <> exists (select from claim where booking_id = booking.id and active)
                """)).as("bookings whose claims do not fit their state").isEmpty();
        assertThat(ids("""
                select booking.id from booking join claim on claim.booking_id = booking.id and claim.active
                where facility_id = :facilityId and state = 'confirmed' and not delayed and upper(during) > :now
                    and (select count(*) from unit where unit.resource_id = claim.resource_id) <= (
                        select count(*) from possession join unit on unit.id = possession.unit_id
                            join booking loan on loan.id = possession.booking_id
                        where unit.resource_id = claim.resource_id and upper(loan.during) > :now
                            and upper(loan.during) > lower(booking.during))
                """))
                .as("bookings for which no unit is due back in time, and whose residents do not know")
                .isEmpty();
        assertThat(ids("select resident_id as id from member where facility_id = :facilityId"))
                .as("the records")
                .containsExactlyInAnyOrderElementsOf(people.stream()
                        .flatMap(person -> Stream.ofNullable(person.recordId))
                        .map(UUID::toString)
                        .toList());
        assertThat(ids("""
                select id from booking
                where facility_id = :facilityId and resident_name is not null and (consent is null or state = 'no_show')
                """)).as("desk loans without consent, or missed").isEmpty();
    }
}
