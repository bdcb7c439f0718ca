package io.yike.booking;

import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.put;
import static com.github.tomakehurst.wiremock.client.WireMock.status;
import static com.github.tomakehurst.wiremock.client.WireMock.urlMatching;
import static io.yike.booking.TestFacility.booking;
import static io.yike.booking.TestFacility.resident;
import static io.yike.kit.testing.AccessWalk.severalTimes;
import static io.yike.kit.testing.OwnersCall.by;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.AccessWalk;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.FakeWallet;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.OwnersCall;
import io.yike.kit.testing.Tokens;
import io.yike.payments.Money;
import io.yike.payments.ledger.Entry;
import io.yike.payments.ledger.Journal;
import io.yike.payments.ledger.Ledger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.TestFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests access control: each operation is called by its permitted roles, and then by all other callers.
class BookingAccessIT extends WithFakeProviders {

    private final UUID ann = UUID.randomUUID();
    private final Caller operator = Tokens.operator();
    private final Caller agent = new Caller("helper", "phone-desk", Set.of(Role.AGENT), Set.of());

    @Autowired
    private ApiClient api;

    private final UUID fleet = UUID.randomUUID();
    private final Caller carrier = TestLocker.carrier(fleet);
    private final UUID platformId = UUID.randomUUID();
    private final Caller platform = Tokens.caller(Role.PLATFORM, "platform:" + platformId);

    @Autowired
    private MutableClock clock;

    @Autowired
    private EventSender sender;

    @Autowired
    private Ledger ledger;

    @Autowired
    private TransactionTemplate transaction;

    /// A facility, one of its resources, and a booking of that resource.
    private record Booked(TestFacility facility, UUID kitchen, UUID bookingId) {}

    @TestFactory
    List<DynamicNode> allowsEachOperationOnlyToItsPermittedCallers() {
        mandate(UUID.randomUUID(), "agent:" + agent.subject(), ann, "given");
        AccessWalk walk = new AccessWalk(api);
        walk.on("createFacility").as(Role.OPERATOR, () -> by(operator).post("/v1/facilities", TestFacility.profile()));
        Supplier<String> terms = () -> "/v1/facilities/" + TestFacility.open(api).id + "/payment-terms";
        Map<String, Object> merchant = Map.of("merchantId", "acct_1Hall");
        walk.on("getFacilityPaymentTerms")
                .as(Role.OPERATOR, () -> by(operator).get(terms.get()))
                .on("enterFacilityMerchantId")
                .as(Role.OPERATOR, () -> by(operator).put(terms.get() + "/merchants/stripe", merchant))
                .on("confirmFacilityMerchantId")
                .as(Role.OPERATOR, () -> {
                    String stripe = terms.get() + "/merchants/stripe";
                    api.as(operator).put(stripe, merchant);
                    return by(operator).put(stripe + "/confirmation", merchant);
                })
                .on("removeFacilityMerchantId")
                .as(Role.OPERATOR, () -> by(operator).delete(terms.get() + "/merchants/stripe"));
        walk.on("listHolidayBookings")
                .as(Role.OPERATOR, () -> by(operator).get("/v1/holiday-bookings?dates=2027-01-01"))
                .as(Role.SERVICE, () -> by(Tokens.service()).get("/v1/holiday-bookings?dates=2027-01-01"));
        allowGuests(walk, "listFacilities", _ -> "/v1/facilities");
        allowGuests(walk, "getFacility", facility -> "/v1/facilities/" + facility.id);
        allowGuests(walk, "listResources", facility -> "/v1/facilities/" + facility.id + "/resources");
        allowGuests(walk, "getBookingServices", _ -> "/v1/booking-services");
        allowGuests(walk, "searchResources", _ -> "/v1/resources?kind=room&limit=1");
        allowGuests(walk, "getResource", facility -> "/v1/resources/" + facility.room("Kitchen"));
        allowGuests(
                walk,
                "getFreeTimes",
                facility -> "/v1/resources/" + facility.room("Kitchen") + "/availability?from=" + start() + "&until="
                        + start().plus(Duration.ofDays(1)));
        allowKeepers(
                walk,
                "editFacility",
                (call, facility) -> call.withHeader("If-Match", "\"1\"")
                        .put("/v1/facilities/" + facility.id, TestFacility.profile()));
        allowKeepers(
                walk,
                "setMember",
                (call, facility) -> call.put(
                        "/v1/facilities/" + facility.id + "/members/" + ann, Map.of("groups", List.of("elderly"))));
        allowKeepers(
                walk,
                "listFacilityMembers",
                (call, facility) -> call.get("/v1/facilities/" + facility.id + "/members"));
        allowKeepers(
                walk,
                "importFacilityList",
                (call, facility) -> call.post(
                                "/v1/facilities/" + facility.id + "/imports/tools", "name,label\nDrill,D-1\n")
                        .ofType("text/csv"));
        walk.on("requestFacilityMembership")
                .as(Role.RESIDENT, () -> membershipRequest(resident(ann)))
                .as(Role.AGENT, () -> membershipRequest(agent));
        allowGuests(walk, "getResourcePhoto", facility -> {
            UUID photoId = DispatchStub.photo();
            Map<String, Object> room = TestFacility.resource("room", "Kitchen");
            room.put("photoIds", List.of(photoId));
            facility.create(room);
            return "/v1/resource-photos/" + photoId;
        });
        walk.on("listMarkets")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/markets"))
                .free("facilityId", "every market is public");
        allowKeepers(
                walk,
                "createResource",
                (call, facility) -> call.post(
                        "/v1/facilities/" + facility.id + "/resources", TestFacility.resource("room", "Kitchen")));
        walk.on("createResource").as(Role.KEEPER, () -> {
            TestFacility facility = TestFacility.open(api);
            Map<String, Object> part = TestFacility.resource("room", "Part");
            part.put("parentId", facility.room("Hall"));
            return by(facility.keeper)
                    .post("/v1/facilities/" + facility.id + "/resources", part)
                    .naming("parentId", TestFacility.open(api).room("Theirs"));
        });
        allowKeepers(walk, "editResource", (call, facility) -> {
            Map<String, Object> edit = TestFacility.resource("room", "Kitchen");
            edit.remove("kind");
            return call.withHeader("If-Match", "\"1\"").put("/v1/resources/" + facility.room("Kitchen"), edit);
        });
        allowKeepers(
                walk,
                "addUnit",
                (call, facility) ->
                        call.post("/v1/resources/" + facility.items("Drill", 0) + "/units", Map.of("code", "D-1")));
        allowKeepers(
                walk,
                "editUnit",
                (call, facility) -> call.put(
                        "/v1/units/" + facility.unit(facility.items("Drill", 0), "D-1"),
                        Map.of("condition", "worn", "retired", false)));
        medicines(walk);
        cells(walk);
        feeds(walk);
        bookings(walk);
        desk(walk);
        borrowers(walk);
        loans(walk);
        visits(walk);
        workers(walk);
        access(walk);
        longLists(walk);
        walk.on("findBookingsByCode")
                .as(Role.OPERATOR, () -> by(Tokens.operator()).get("/v1/booking-lookups?code=7QK2"));
        walk.on("listUnderWay").as(Role.SERVICE, () -> by(Tokens.service()).get("/v1/residents/" + ann + "/under-way"));
        walk.on("getResidentRecord")
                .as(Role.SERVICE, () -> by(Tokens.service()).get("/v1/residents/" + ann + "/record"));
        return walk.on("getBooking").tests();
    }

    private void longLists(AccessWalk walk) {
        withRows(
                walk,
                "listFacilityMembers",
                "/members",
                (facility, _) -> api.as(facility.keeper)
                        .put(
                                "/v1/facilities/" + facility.id + "/members/" + UUID.randomUUID(),
                                Map.of("groups", List.of("elderly"))));
        withRows(walk, "listResources", "/resources", (facility, i) -> facility.items("Drill " + i, 1));
        withRows(
                walk,
                "listCells",
                "/cells",
                (facility, i) -> api.as(facility.keeper)
                        .post("/v1/facilities/" + facility.id + "/cells", Map.of("label", "A-" + i, "size", "small")));
        withRows(walk, "listMedicines", "/medicines", (facility, _) -> stockedMedicine(facility));
        withRows(
                walk,
                "listBorrowers",
                "/borrowers",
                (facility, i) -> new ToolShed(api, facility).borrower(Map.of("name", "Lin " + i)));
        withRows(walk, "listUnsentCodes", "/unsent-codes", this::bookBehindARefusingLock);
        walk.on("searchResources")
                .withRows(() -> by(operator).get("/v1/resources?kind=room"))
                .on("listLots")
                .withRows(() -> {
                    TestFacility facility = TestFacility.open(api);
                    String medicine = facility.createMedicine();
                    severalTimes(i -> facility.addLot(medicine, "L-" + i, 30, 10));
                    return by(operator).get(medicine + "/lots");
                })
                .on("listDispensings")
                .withRows(() -> {
                    TestFacility facility = TestFacility.open(api);
                    String path = stockedMedicine(facility) + "/dispensings";
                    severalTimes(_ ->
                            api.as(facility.keeper).post(path, Map.of("residentId", UUID.randomUUID(), "quantity", 1)));
                    return by(operator).get(path);
                })
                .on("listOwnDispensings")
                .withRows(() -> {
                    TestFacility facility = TestFacility.open(api);
                    severalTimes(
                            _ -> api.as(facility.keeper).post(stockedMedicine(facility) + "/dispensings", pieces()));
                    return by(resident(ann)).get("/v1/facilities/" + facility.id + "/dispensings");
                })
                .on("listMarkets")
                .withRows(() -> {
                    Map<String, Object> stalls = TestFacility.resource("items", "Stall");
                    stalls.put("features", List.of("stall"));
                    severalTimes(_ -> {
                        TestFacility market = TestFacility.open(
                                api,
                                it -> it.putAll(Map.of(
                                        "hours", TestFacility.nineToFive(), "location", Map.of("lat", 12, "lng", 12))));
                        market.unit(market.create(stalls), "1");
                    });
                    return by(operator).get("/v1/markets?lat=12&lng=12");
                })
                .on("listHolidayBookings")
                .withRows(() -> {
                    severalTimes(_ -> booked());
                    return by(operator)
                            .get("/v1/holiday-bookings?dates="
                                    + LocalDate.ofInstant(start(), ZoneId.of(TestFacility.ZONE)));
                })
                .on("listDamages")
                .withRows(() -> {
                    String path = "/v1/bookings/" + booked().bookingId() + "/damages";
                    severalTimes(i -> api.as(resident(ann)).post(path, Map.of("description", "Chair " + i)));
                    return by(operator).get(path);
                })
                .on("listBookingAdjustments")
                .withRows(() -> {
                    Booked booked = booked();
                    String path = "/v1/bookings/" + booked.bookingId() + "/adjustments";
                    severalTimes(_ -> api.as(operator)
                            .post(
                                    path,
                                    Map.of(
                                            "from",
                                            "city",
                                            "to",
                                            "facility:" + booked.facility().id,
                                            "amount",
                                            TestFacility.yuan(100),
                                            "reason",
                                            "Cleaning")));
                    return by(operator).get(path);
                })
                .on("listBookingCorrections")
                .withRows(() -> {
                    TestFacility facility = TestFacility.open(api);
                    String path = paidInCash(facility);
                    severalTimes(_ -> {
                        api.as(operator).post(path + "/hand-out", Map.of());
                        api.as(operator).post(path + "/corrections", Map.of("action", "undo_hand_out"));
                    });
                    return by(operator).get(path + "/corrections");
                })
                .on("listBorrowerLinks")
                .withRows(() -> {
                    UUID owner = UUID.randomUUID();
                    String phone = ToolShed.newPhone();
                    reachable(owner, phone);
                    severalTimes(_ -> shed().borrower(Map.of("name", "Lin", "phone", phone)));
                    return by(resident(owner)).get("/v1/borrower-links");
                })
                .on("listLoanDays")
                .withRows(() ->
                        by(operator).get("/v1/resources/" + shed().facility.items("Drill", 1) + "/loan-days"))
                .on("listLoanDaysForMove")
                .withRows(() -> {
                    String loans = "/v1/resources/" + shed().facility.items("Drill", 1) + "/loans";
                    String day = LocalDate.ofInstant(start(), ZoneOffset.UTC).toString();
                    String loan = "/v1/bookings/"
                            + api.as(resident(ann))
                                    .post(loans, Map.of("day", day))
                                    .text("/bookingId");
                    api.as(resident(ann)).post(loan + "/confirm");
                    return by(resident(ann)).get(loan + "/loan-days");
                })
                .on("listFacilityCashRefunds")
                .withRows(() -> by(operator).get(accountWithRefunds() + "/cash-refunds"))
                .on("getFacilityAccountStatement")
                .withRows(() -> by(operator)
                        .get("%s/statement?from=%s&to=%2$s"
                                .formatted(
                                        accountWithRefunds(),
                                        LocalDate.ofInstant(clock.instant(), ZoneId.of(TestFacility.ZONE)))))
                .on("listFacilityTransfers")
                .withRows(() -> {
                    api.as(operator).post("/v1/facility-transfers", duePayout());
                    return by(operator).get("/v1/facility-transfers");
                })
                .on("findBookingsByCode")
                .hasFewRows("two bookings have the same code only by chance")
                .on("listBookingCheckouts")
                .hasFewRows("a resident opens a second checkout only to change the payment method");
    }

    /// Reads a list of a new facility.
    private void withRows(AccessWalk walk, String operationId, String list, ObjIntConsumer<TestFacility> addRow) {
        walk.on(operationId).withRows(() -> {
            TestFacility facility = TestFacility.open(api);
            severalTimes(i -> addRow.accept(facility, i));
            return by(facility.keeper).get("/v1/facilities/" + facility.id + list);
        });
    }

    private void bookBehindARefusingLock(TestFacility facility, int number) {
        String lock = "refusing-lock-" + UUID.randomUUID();
        LOCKS.stubFor(put(urlMatching("/locks/" + lock + "/.*")).willReturn(status(422)));
        Map<String, Object> room = TestFacility.resource("room", "Hall " + number);
        room.put("lockId", lock);
        Instant soon = clock.instant().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(2));
        facility.book(UUID.randomUUID(), soon, soon.plus(Duration.ofHours(1)), facility.create(room));
        awaitRow("/v1/facilities/" + facility.id + "/unsent-codes", number);
    }

    private String accountWithRefunds() {
        TestFacility facility = TestFacility.open(api);
        String account = "/v1/facility-accounts/facility:" + facility.id;
        severalTimes(i -> {
            cashRefund(facility);
            awaitRow(account + "/cash-refunds", i);
        });
        return account;
    }

    private void awaitRow(String list, int number) {
        Awaitility.await()
                .until(() -> api.as(operator).get(list).json().path("items").has(number));
    }

    private void borrowers(AccessWalk walk) {
        Map<String, Object> lin = Map.of("name", "Lin");
        Function<TestFacility, String> known =
                facility -> "/v1/facilities/" + facility.id + "/borrowers/" + new ToolShed(api, facility).borrower(lin);
        allowKeepers(
                walk, "listBorrowers", (call, facility) -> call.get("/v1/facilities/" + facility.id + "/borrowers"));
        allowKeepers(
                walk,
                "createBorrower",
                (call, facility) -> call.post("/v1/facilities/" + facility.id + "/borrowers", lin));
        allowKeepers(walk, "editBorrower", (call, facility) -> call.put(known.apply(facility), lin));
        allowKeepers(walk, "eraseBorrower", (call, facility) -> call.delete(known.apply(facility)));
        Function<BiFunction<OwnersCall, UUID, OwnersCall>, Supplier<OwnersCall>> withRecord = call -> () -> {
            ToolShed shed = shed();
            UUID owner = UUID.randomUUID();
            String phone = ToolShed.newPhone();
            reachable(owner, phone);
            shed.borrower(Map.of("name", "Lin", "phone", phone));
            return call.apply(by(resident(owner)), shed.facility.id);
        };
        String links = "/v1/borrower-links";
        walk.on("listBorrowerLinks")
                .as(
                        Role.RESIDENT,
                        withRecord.apply((call, id) -> call.get(links).shows(id)));
        walk.on("previewBorrowerLink")
                .as(Role.RESIDENT, withRecord.apply((call, id) -> call.post(links + "/" + id + "/preview", lin)));
        walk.on("acceptBorrowerLink")
                .as(Role.RESIDENT, withRecord.apply((call, id) -> call.post(links + "/" + id + "/accept", lin)));
        walk.on("dismissBorrowerLink")
                .as(Role.RESIDENT, withRecord.apply((call, id) -> call.post(links + "/" + id + "/dismiss")));
        Map.of("lendAtDesk", "/loans", "previewDeskLoan", "/loan-previews")
                .forEach((operation, path) -> walk.on(operation)
                        .as(Role.KEEPER, () -> {
                            ToolShed shed = shed();
                            return by(shed.facility.keeper)
                                    .post(
                                            shed.path + path,
                                            ToolShed.loan(shed.unit(), Map.of("residentId", shed.borrower(lin))))
                                    .naming("residentId", shed().borrower(lin));
                        })
                        .free("unitId", "DeskLoansIT tests a unit of another facility"));
    }

    private ToolShed shed() {
        return ToolShed.open(api, TestFacility.alwaysOpen());
    }

    private void loans(AccessWalk walk) {
        allowGuests(walk, "listLoanDays", facility -> "/v1/resources/" + facility.items("Drill", 1) + "/loan-days");
        allowOwners(walk, "listLoanDaysForMove", _ -> "/loan-days", OwnersCall::get);
        allowAgents(walk, "listLoanDaysForMove", "/loan-days", OwnersCall::get);
        allowOwners(walk, "getRenewalTerms", _ -> "/renewal-terms", OwnersCall::get);
        allowAgents(walk, "getRenewalTerms", "/renewal-terms", OwnersCall::get);
        walk.on("getRenewalTerms")
                .as(Role.OPERATOR, () -> by(operator).get("/v1/bookings/" + booked().bookingId() + "/renewal-terms"));
        Supplier<String> day = () ->
                LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).plusDays(3).toString();
        Function<ToolShed, String> loans = shed -> "/v1/resources/" + shed.facility.items("Drill", 1) + "/loans";
        Supplier<Map<String, Object>> forAnn = () -> Map.of(
                "day",
                day.get(),
                "residentId",
                ann,
                "consent",
                Map.of("by", "phone", "at", clock.instant().toString()));
        walk.on("bookLoan")
                .as(
                        Role.RESIDENT,
                        () -> by(resident(ann))
                                .post(loans.apply(shed()), Map.of("day", day.get()))
                                .forThemselves())
                .as(Role.KEEPER, () -> {
                    ToolShed shed = shed();
                    return by(shed.facility.keeper).post(loans.apply(shed), forAnn.get());
                })
                .as(Role.AGENT, () -> by(agent).post(loans.apply(shed()), forAnn.get()))
                .free("residentId", "the same code checks it for createBooking");
        Function<Function<ToolShed, Caller>, Supplier<OwnersCall>> renewal = caller -> () -> {
            ToolShed shed = shed();
            String loan = "/v1/bookings/"
                    + api.as(resident(ann))
                            .post(loans.apply(shed), Map.of("day", day.get()))
                            .text("/bookingId");
            api.as(resident(ann)).post(loan + "/confirm");
            shed.keeper.post(loan + "/hand-out", Map.of());
            return by(caller.apply(shed))
                    .post(
                            loan + "/renew",
                            Map.of(
                                    "end",
                                    shed.keeper.get(loan + "/renewal-terms").text("/end")));
        };
        walk.on("renewLoan")
                .as(Role.RESIDENT, renewal.apply(_ -> resident(ann)))
                .as(Role.KEEPER, renewal.apply(shed -> shed.facility.keeper))
                .as(Role.AGENT, renewal.apply(_ -> agent))
                .as(Role.OPERATOR, renewal.apply(_ -> operator));
    }

    private OwnersCall membershipRequest(Caller caller) {
        return by(caller)
                .post(
                        "/v1/facilities/" + TestFacility.open(api).id + "/membership-requests",
                        Map.of("name", "Ann", "residentId", ann))
                .naming("residentId", UUID.randomUUID())
                .forThemselves();
    }

    private void feeds(AccessWalk walk) {
        walk.on("createCalendar")
                .as(
                        Role.RESIDENT,
                        () -> by(resident(ann)).post("/v1/calendars", Map.of()).forThemselves())
                .as(Role.KEEPER, () -> {
                    TestFacility facility = TestFacility.open(api);
                    return by(facility.keeper)
                            .post("/v1/calendars", Map.of("resourceId", facility.room("Kitchen")))
                            .naming("resourceId", TestFacility.open(api).room("Theirs"));
                });
        walk.on("listCalendars")
                .as(Role.RESIDENT, () -> by(resident(ann)).get("/v1/calendars").shows(calendar(ann)))
                .as(Role.KEEPER, () -> {
                    TestFacility facility = TestFacility.open(api);
                    return by(facility.keeper).get("/v1/calendars").shows(calendar(facility));
                });
        walk.on("revokeCalendar")
                .as(Role.RESIDENT, () -> by(resident(ann)).post("/v1/calendars/" + calendar(ann) + "/revoke"))
                .as(Role.KEEPER, () -> {
                    TestFacility facility = TestFacility.open(api);
                    return by(facility.keeper).post("/v1/calendars/" + calendar(facility) + "/revoke");
                });
        walk.on("getCalendarFeed")
                .asThePublic(() -> by(Tokens.withoutRoles())
                        .get(api.as(resident(ann))
                                .post("/v1/calendars", Map.of())
                                .text("/path")));
        allowEverybody(walk, "getAvailabilityFeed", facility -> "/v1/facilities/" + facility.id + "/availability-feed");
        walk.on("exportBookings").as(Role.KEEPER, () -> {
            TestFacility facility = TestFacility.open(api);
            return by(facility.keeper)
                    .get("/v1/facilities/" + facility.id
                            + "/bookings-export?from=2026-11-01T00:00:00Z&until=2026-12-01T00:00:00Z");
        });
    }

    private UUID calendar(UUID residentId) {
        return UUID.fromString(
                api.as(resident(residentId)).post("/v1/calendars", Map.of()).text("/calendarId"));
    }

    private UUID calendar(TestFacility facility) {
        return UUID.fromString(api.as(facility.keeper)
                .post("/v1/calendars", Map.of("resourceId", facility.room("Kitchen")))
                .text("/calendarId"));
    }

    private void medicines(AccessWalk walk) {
        allowKeepers(
                walk,
                "createMedicine",
                (call, facility) -> call.post("/v1/facilities/" + facility.id + "/medicines", TestFacility.medicine()));
        allowEverybody(walk, "listMedicines", facility -> "/v1/facilities/" + facility.id + "/medicines");
        allowKeepers(
                walk,
                "editMedicine",
                (call, facility) -> call.withHeader("If-Match", "\"1\"")
                        .put(facility.createMedicine(), Map.of("name", "Aspirin", "perPersonPerDay", 2)));
        allowKeepers(
                walk,
                "addLot",
                (call, facility) -> call.post(facility.createMedicine() + "/lots", facility.lot("L-1", 30, 10)));
        allowKeepers(walk, "listLots", (call, facility) -> call.get(facility.createMedicine() + "/lots"));
        allowKeepers(walk, "recallLot", (call, facility) -> {
            String medicinePath = facility.createMedicine();
            return call.post(
                    medicinePath + "/lots/" + facility.addLot(medicinePath, "L-1", 30, 10) + "/recall",
                    Map.of("reason", "By the maker"));
        });
        walk.on("issueMedicineCode")
                .as(
                        Role.RESIDENT,
                        () -> by(resident(ann))
                                .post("/v1/facilities/" + TestFacility.open(api).id + "/medicine-codes")
                                .forThemselves());
        walk.on("issueMedicineCodeFor")
                .as(
                        Role.AGENT,
                        () -> by(agent).post("/v1/facilities/" + TestFacility.open(api).id + "/medicine-codes/" + ann));
        walk.on("listOwnDispensings").as(Role.RESIDENT, () -> {
            TestFacility facility = TestFacility.open(api);
            UUID id = UUID.fromString(api.as(facility.keeper)
                    .post(stockedMedicine(facility) + "/dispensings", pieces())
                    .text("/dispensingId"));
            return by(resident(ann))
                    .get("/v1/facilities/" + facility.id + "/dispensings")
                    .shows(id);
        });
        allowKeepers(walk, "listDispensings", (call, facility) -> call.get(facility.createMedicine() + "/dispensings"));
        walk.on("dispense")
                .as(Role.KEEPER, () -> {
                    TestFacility facility = TestFacility.open(api);
                    return by(facility.keeper).post(stockedMedicine(facility) + "/dispensings", pieces());
                })
                .free("residentId", "the keeper identifies the resident at the counter");
        walk.on("dispenseFromBox")
                .as(Role.DEVICE, () -> {
                    TestFacility facility = TestFacility.open(api);
                    return by(facility.lock).post(stockedMedicine(facility) + "/box-dispensings", pieces());
                })
                .free("residentId", "the box identifies the resident");
    }

    private void cells(AccessWalk walk) {
        allowKeepers(
                walk,
                "createCell",
                (call, facility) ->
                        call.post("/v1/facilities/" + facility.id + "/cells", Map.of("label", "A-1", "size", "small")));
        allowEverybody(walk, "listCells", facility -> "/v1/facilities/" + facility.id + "/cells");
        walk.on("editCell")
                .as(Role.KEEPER, () -> {
                    TestLocker locker = locker();
                    return by(locker.facility.keeper)
                            .put("/v1/cells/" + locker.cell("B-1", "small", null), Map.of("retired", true));
                })
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .put("/v1/cells/" + locker().cell("B-1", "small", null), Map.of("retired", true)));
        walk.on("openCellByCode").as(Role.DEVICE, () -> {
            TestLocker locker = locker();
            String code = locker.code(carrier, locker.hold(fleet, ann)).text("/code");
            return by(locker.facility.lock)
                    .post("/v1/facilities/" + locker.facility.id + "/cell-openings", Map.of("code", code));
        });
        walk.on("createParcel")
                .as(Role.FLEET, () -> {
                    Map<String, Object> parcel = new HashMap<>(locker().parcel(ann));
                    parcel.put("fleetId", fleet);
                    return by(carrier).post("/v1/parcels", parcel).naming("fleetId", UUID.randomUUID());
                })
                .free("facilityId", "a carrier may use any locker")
                .free("residentId", "a parcel may be for any resident");
        walk.on("sendParcel")
                .as(
                        Role.RESIDENT,
                        () -> by(resident(UUID.randomUUID()))
                                .post("/v1/parcels/outgoing", locker().outgoing(fleet))
                                .forThemselves())
                .free("facilityId", "a resident may use any locker")
                .free("fleetId", "a resident may choose any carrier");
        walk.on("listCellHolds")
                .as(Role.RESIDENT, () -> {
                    UUID id = locker().store(fleet, ann);
                    return by(resident(ann)).get("/v1/cell-holds?limit=200").shows(id);
                })
                .as(Role.PLATFORM, () -> {
                    UUID id = holdForBag(locker());
                    return by(platform).get("/v1/cell-holds?limit=200").shows(id);
                })
                .as(Role.FLEET, () -> {
                    UUID id = locker().store(fleet, ann);
                    return by(carrier).get("/v1/cell-holds?limit=200").shows(id);
                })
                .as(Role.KEEPER, () -> {
                    TestLocker locker = locker();
                    UUID id = locker.store(fleet, ann);
                    return by(locker.facility.keeper).get("/v1/cell-holds").shows(id);
                })
                .as(Role.OPERATOR, () -> {
                    UUID id = locker().store(fleet, ann);
                    return by(operator).get("/v1/cell-holds?limit=200").shows(id);
                })
                .as(Role.AGENT, () -> {
                    UUID bob = UUID.randomUUID();
                    return by(agent)
                            .get("/v1/cell-holds?limit=200&residentId=" + ann)
                            .shows(locker().store(fleet, ann))
                            .naming("residentId", bob, locker().store(fleet, bob));
                })
                .free("orderId", "it only filters what the caller may see");
        walk.on("getCellHold")
                .as(Role.AGENT, () -> by(agent).get("/v1/cell-holds/" + locker().store(fleet, ann)))
                .as(Role.RESIDENT, () -> by(resident(ann)).get("/v1/cell-holds/" + locker().store(fleet, ann)))
                .as(Role.PLATFORM, () -> by(platform).get("/v1/cell-holds/" + holdForBag(locker())))
                .as(Role.FLEET, () -> by(carrier).get("/v1/cell-holds/" + locker().store(fleet, ann)))
                .as(Role.KEEPER, () -> {
                    TestLocker locker = locker();
                    return by(locker.facility.keeper).get("/v1/cell-holds/" + locker.store(fleet, ann));
                })
                .as(Role.OPERATOR, () -> by(operator).get("/v1/cell-holds/" + locker().store(fleet, ann)));
        openings(walk, "getCellCode", (call, hold) -> call.get(hold + "/code"));
        openings(walk, "openCell", (call, hold) -> call.post(hold + "/open", Map.of()));
        walk.on("releaseCell")
                .as(Role.FLEET, () -> by(carrier).post("/v1/cell-holds/" + locker().hold(fleet, ann) + "/release"))
                .as(Role.RESIDENT, () -> {
                    TestLocker locker = locker();
                    UUID id = locker.store(fleet, ann);
                    locker.enter(locker.code(resident(ann), id).text("/code"));
                    return by(resident(ann)).post("/v1/cell-holds/" + id + "/release");
                });
        walk.on("nameCollector")
                .as(
                        Role.RESIDENT,
                        () -> by(resident(ann))
                                .put("/v1/cell-holds/" + locker().store(fleet, ann) + "/collectors/" + fleet, ""))
                .free("residentId", "any resident may be named as a collector");
        walk.on("dropCollector")
                .as(
                        Role.RESIDENT,
                        () -> by(resident(ann))
                                .delete("/v1/cell-holds/" + locker().store(fleet, ann) + "/collectors/" + fleet))
                .free("residentId", "any collector may be removed");
    }

    /// Registers who may open a cell: the resident and the platform to collect, the carrier and the courier to
    /// deposit, and the keeper to remove uncollected contents.
    private void openings(AccessWalk walk, String operationId, BiFunction<OwnersCall, String, OwnersCall> call) {
        walk.on(operationId)
                .as(Role.RESIDENT, () -> call.apply(by(resident(ann)), "/v1/cell-holds/" + locker().store(fleet, ann)))
                .as(Role.AGENT, () -> call.apply(by(agent), "/v1/cell-holds/" + locker().store(fleet, ann)))
                .as(Role.PLATFORM, () -> {
                    TestLocker locker = locker();
                    UUID id = holdForBag(locker);
                    locker.enter(locker.code(Tokens.service(), id).text("/code"));
                    return call.apply(by(platform), "/v1/cell-holds/" + id);
                })
                .as(Role.FLEET, () -> call.apply(by(carrier), "/v1/cell-holds/" + locker().hold(fleet, ann)))
                .as(Role.SERVICE, () -> call.apply(by(Tokens.service()), "/v1/cell-holds/" + holdForBag(locker())))
                .as(Role.KEEPER, () -> {
                    TestLocker locker = locker();
                    UUID id = locker.store(fleet, ann);
                    clock.advance(Duration.ofHours(49));
                    locker.awaitState(id, "uncollected");
                    return call.apply(by(locker.facility.keeper), "/v1/cell-holds/" + id);
                });
    }

    /// Creates a locker with one cell whose lock is at the provider.
    private TestLocker locker() {
        LOCKS.stubFor(any(urlMatching("/locks/lock-of-the-walk-.*")).willReturn(ok()));
        TestLocker locker = TestLocker.at(api, -30);
        locker.cell("A-1", "small", "lock-of-the-walk-" + UUID.randomUUID());
        return locker;
    }

    /// Holds a cell for the bag of the platform's order.
    private UUID holdForBag(TestLocker locker) {
        UUID holdId = UUID.randomUUID();
        Map<String, Object> request = locker.holdRequest(holdId, UUID.randomUUID(), clock, -30);
        request.put("platformId", platformId);
        TestLocker.requestHold(sender, request);
        locker.awaitState(holdId, "held");
        return holdId;
    }

    private String stockedMedicine(TestFacility facility) {
        String medicinePath = facility.createMedicine();
        facility.addLot(medicinePath, "L-1", 30, 10);
        return medicinePath;
    }

    private Map<String, Object> pieces() {
        return Map.of("residentId", ann, "quantity", 1);
    }

    private void bookings(AccessWalk walk) {
        walk.on("createBooking")
                .as(Role.RESIDENT, () -> {
                    Map<String, Object> wanted = bookingRequest(TestFacility.open(api));
                    wanted.put("residentId", ann);
                    return by(resident(ann)).post("/v1/bookings", wanted).naming("residentId", UUID.randomUUID());
                })
                .as(Role.KEEPER, () -> {
                    TestFacility facility = TestFacility.open(api);
                    return by(facility.keeper).post("/v1/bookings", onBehalf(facility));
                })
                .as(Role.AGENT, () -> by(agent).post("/v1/bookings", onBehalf(TestFacility.open(api))))
                .free("resourceId", "any resident may book any resource; MandateIT tests another keeper's");
        allowOwners(walk, "getBooking", _ -> "", (call, path) -> call.get(path));
        allowAgents(walk, "getBooking", "", OwnersCall::get);
        allowAgents(walk, "confirmBooking", "/confirm", OwnersCall::post);
        allowAgents(walk, "getBookingCancellationTerms", "/cancellation-terms", OwnersCall::get);
        allowAgents(walk, "cancelBooking", "/cancel", OwnersCall::post);
        allowAgents(walk, "getAccessCode", "/access-code", OwnersCall::get);
        allowAgents(walk, "changeTime", "/time", (call, path) -> call.put(path, later()));
        walk.on("getBooking").as(Role.OPERATOR, () -> by(operator).get("/v1/bookings/" + booked().bookingId()));
        walk.on("getBooking").as(Role.SERVICE, () -> by(Tokens.service()).get("/v1/bookings/" + booked().bookingId()));
        walk.on("listBookings")
                .as(Role.RESIDENT, () -> {
                    UUID id = booked().bookingId();
                    return by(resident(ann)).get("/v1/bookings?limit=200").shows(id);
                })
                .as(Role.KEEPER, () -> {
                    Booked booked = booked();
                    return by(booked.facility().keeper).get("/v1/bookings").shows(booked.bookingId());
                })
                .as(
                        Role.OPERATOR,
                        () -> by(operator).get("/v1/bookings?state=confirmed").shows(booked().bookingId()))
                .as(Role.AGENT, () -> {
                    UUID bob = UUID.randomUUID();
                    TestFacility facility = TestFacility.open(api);
                    return by(agent)
                            .get("/v1/bookings?limit=200&residentId=" + ann)
                            .shows(booked().bookingId())
                            .naming(
                                    "residentId",
                                    bob,
                                    facility.book(
                                            bob, start(), start().plus(Duration.ofHours(1)), facility.room("Kitchen")));
                })
                .free("facilityId", "it only filters what the caller may see");
        checkouts(walk);
        allowOwners(walk, "confirmBooking", _ -> "/confirm", (call, path) -> call.post(path));
        allowOwners(walk, "getBookingCancellationTerms", _ -> "/cancellation-terms", (call, path) -> call.get(path));
        walk.on("settleDeposit")
                .as(Role.KEEPER, () -> {
                    Booked over = withDeposit();
                    return by(over.facility().keeper)
                            .post(
                                    "/v1/bookings/" + over.bookingId() + "/deposit",
                                    Map.of("keep", Map.of("amount", 0, "currency", "CNY")));
                })
                .free("damageId", "MoneyIT tests a report of another booking");
        allowOwners(
                walk,
                "reportDamage",
                _ -> "/damages",
                (call, path) -> call.post(path, Map.of("description", "A chair is broken")));
        walk.on("reportDamage")
                .free("unitId", "MoneyIT tests a unit of another booking")
                .free("photoIds", "only callers who may see a photo get its random id");
        walk.on("createResource").free("photoIds", "only callers who may see a photo get its random id");
        walk.on("editResource").free("photoIds", "only callers who may see a photo get its random id");
        allowOwners(walk, "listDamages", _ -> "/damages", (call, path) -> call.get(path));
        walk.on("listDamages")
                .as(Role.OPERATOR, () -> by(operator).get("/v1/bookings/" + booked().bookingId() + "/damages"));
        allowOwners(walk, "cancelBooking", _ -> "/cancel", (call, path) -> call.post(path));
        String times = "/free-times?from=" + start() + "&until=" + start().plus(Duration.ofDays(1));
        allowOwners(walk, "getFreeTimesForMove", _ -> times, OwnersCall::get);
        allowAgents(walk, "getFreeTimesForMove", times, OwnersCall::get);
        String moveTerms = "/move-terms?start=" + start() + "&end=" + start().plus(Duration.ofHours(2));
        allowOwners(walk, "getBookingMoveTerms", _ -> moveTerms, OwnersCall::get);
        allowAgents(walk, "getBookingMoveTerms", moveTerms, OwnersCall::get);
        accounts(walk);
        allowOwners(walk, "changeTime", _ -> "/time", (call, path) -> call.put(path, later()));
        walk.on("createSeries")
                .as(
                        Role.RESIDENT,
                        () -> by(resident(ann))
                                .post("/v1/booking-series", series(bookingRequest(TestFacility.open(api))))
                                .forThemselves())
                .as(Role.KEEPER, () -> {
                    TestFacility facility = TestFacility.open(api);
                    return by(facility.keeper).post("/v1/booking-series", series(onBehalf(facility)));
                })
                .as(Role.AGENT, () -> by(agent).post("/v1/booking-series", series(onBehalf(TestFacility.open(api)))))
                .free("residentId", "the same code checks it for a single booking")
                .free("resourceId", "any resident may book any resource");
        walk.on("approveBooking").as(Role.KEEPER, () -> {
            Booked requested = awaitingApproval();
            return by(requested.facility().keeper).post("/v1/bookings/" + requested.bookingId() + "/approve");
        });
        walk.on("refuseBooking").as(Role.KEEPER, () -> {
            Booked requested = awaitingApproval();
            return by(requested.facility().keeper)
                    .post("/v1/bookings/" + requested.bookingId() + "/refuse", Map.of("reason", "other"));
        });
        walk.on("getSeries")
                .as(
                        Role.RESIDENT,
                        () -> by(resident(ann)).get("/v1/booking-series/" + seriesOfAnn(TestFacility.open(api))))
                .as(Role.KEEPER, () -> {
                    TestFacility facility = TestFacility.open(api);
                    return by(facility.keeper).get("/v1/booking-series/" + seriesOfAnn(facility));
                })
                .as(Role.AGENT, () -> by(agent).get("/v1/booking-series/" + seriesBookedByAgent()))
                .as(Role.OPERATOR, () -> by(operator).get("/v1/booking-series/" + seriesOfAnn(TestFacility.open(api))));
        walk.on("cancelSeries")
                .as(
                        Role.RESIDENT,
                        () -> by(resident(ann))
                                .post("/v1/booking-series/" + seriesOfAnn(TestFacility.open(api)) + "/cancel"))
                .as(Role.KEEPER, () -> {
                    TestFacility facility = TestFacility.open(api);
                    return by(facility.keeper).post("/v1/booking-series/" + seriesOfAnn(facility) + "/cancel");
                })
                .as(Role.AGENT, () -> by(agent).post("/v1/booking-series/" + seriesBookedByAgent() + "/cancel"));
        String terms = "/cancellation-terms";
        walk.on("getSeriesCancellationTerms")
                .as(
                        Role.RESIDENT,
                        () -> by(resident(ann))
                                .get("/v1/booking-series/" + seriesOfAnn(TestFacility.open(api)) + terms))
                .as(Role.KEEPER, () -> {
                    TestFacility facility = TestFacility.open(api);
                    return by(facility.keeper).get("/v1/booking-series/" + seriesOfAnn(facility) + terms);
                })
                .as(Role.AGENT, () -> by(agent).get("/v1/booking-series/" + seriesBookedByAgent() + terms));
        walk.on("joinWaitingList")
                .as(Role.RESIDENT, () -> {
                    UUID kitchen = TestFacility.open(api).room("Kitchen");
                    return by(resident(ann))
                            .post(
                                    "/v1/waiting-list",
                                    Map.of(
                                            "resourceId", kitchen,
                                            "start", start().toString(),
                                            "end",
                                                    start().plus(Duration.ofHours(1))
                                                            .toString()))
                            .forThemselves();
                })
                .as(
                        Role.AGENT,
                        () -> by(agent)
                                .post(
                                        "/v1/waiting-list",
                                        Map.of(
                                                "residentId", ann,
                                                "resourceId",
                                                        TestFacility.open(api).room("Kitchen"),
                                                "start", start().toString(),
                                                "end",
                                                        start().plus(Duration.ofHours(1))
                                                                .toString()))
                                .naming("residentId", UUID.randomUUID()))
                .free("resourceId", "any resident may wait for any resource")
                .on("listWaiting")
                .as(
                        Role.AGENT,
                        () -> by(agent)
                                .get("/v1/waiting-list?limit=200&residentId=" + ann)
                                .shows(waiting())
                                .naming("residentId", UUID.randomUUID()))
                .as(Role.RESIDENT, () -> {
                    UUID id = waiting();
                    return by(resident(ann)).get("/v1/waiting-list?limit=200").shows(id);
                })
                .on("leaveWaitingList")
                .as(Role.RESIDENT, () -> by(resident(ann)).post("/v1/waiting-list/" + waiting() + "/leave"))
                .as(Role.AGENT, () -> by(agent).post("/v1/waiting-list/" + waiting() + "/leave"));
        allowOwners(walk, "getAccessCode", _ -> "/access-code", (call, path) -> call.get(path));
    }

    private void visits(AccessWalk walk) {
        walk.on("departForVisit").as(Role.KEEPER, () -> {
            TestFacility facility = TestFacility.open(api);
            return by(facility.keeper).post(visitWithWorker(facility) + "/departure", Map.of());
        });
        walk.on("getVisitAddress")
                .as(Role.RESIDENT, () -> by(resident(ann)).get(visitWithWorker(TestFacility.open(api)) + "/address"))
                .as(Role.AGENT, () -> by(agent).get(visitWithWorker(TestFacility.open(api)) + "/address"))
                .as(Role.KEEPER, () -> {
                    TestFacility facility = TestFacility.open(api);
                    return by(facility.keeper).get(visitWithWorker(facility) + "/address");
                });
        walk.on("reportVisitAbsence").as(Role.KEEPER, () -> {
            TestFacility facility = TestFacility.open(api);
            return by(facility.keeper).post(visitWithWorker(facility) + "/absence");
        });
    }

    private void workers(AccessWalk walk) {
        Map<String, BiFunction<OwnersCall, String, OwnersCall>> calls = Map.of(
                "listBookings",
                        (call, path) ->
                                call.get("/v1/bookings?limit=200").shows(path.substring(path.lastIndexOf('/') + 1)),
                "getBooking", OwnersCall::get,
                "confirmBooking",
                        (call, path) -> call.post(path + "/confirm", Map.of("payment", Map.of("method", "cash"))),
                "departForVisit", (call, path) -> call.post(path + "/visit/departure", Map.of()),
                "getVisitAddress", (call, path) -> call.get(path + "/visit/address"),
                "reportVisitAbsence", (call, path) -> call.post(path + "/visit/absence"),
                "handOut", (call, path) -> call.post(path + "/hand-out", Map.of()),
                "takeBack",
                        (call, path) -> {
                            String unitId = api.as(Tokens.operator())
                                    .post(path + "/hand-out", Map.of())
                                    .text("/lines/0/units/0/unitId");
                            return call.post(
                                    path + "/take-back",
                                    Map.of("units", List.of(Map.of("unitId", unitId, "condition", "good"))));
                        });
        calls.forEach((operation, call) -> walk.on(operation).as(Role.WORKER, () -> {
            TestFacility facility = TestFacility.open(api);
            UUID bath = facility.create(TestFacility.homeService("Bath"));
            Caller worker = Tokens.caller(Role.WORKER, "resource:" + bath);
            return call.apply(by(worker), visitWithWorker(facility, bath, worker));
        }));
        walk.on("listFreeSubstitutes").as(Role.KEEPER, () -> {
            TestFacility facility = TestFacility.open(api);
            AccessWalk.severalTimes(
                    row -> facility.unit(facility.create(TestFacility.homeService("Zhou")), "Zhou " + row));
            return by(facility.keeper).get(visitWithWorker(facility) + "/substitute");
        });
        walk.on("sendSubstitute").as(Role.KEEPER, () -> {
            TestFacility facility = TestFacility.open(api);
            UUID zhou = facility.create(TestFacility.homeService("Zhou"));
            facility.unit(zhou, "Zhou");
            return by(facility.keeper)
                    .post(visitWithWorker(facility) + "/substitute", Map.of("resourceId", zhou))
                    .naming("resourceId", TestFacility.open(api).create(TestFacility.homeService("Other")));
        });
    }

    private String visitWithWorker(TestFacility facility) {
        return visitWithWorker(facility, facility.create(TestFacility.homeService("Bath")), facility.keeper) + "/visit";
    }

    /// Returns the path of a booking that was due 16 minutes ago, and for which the worker left in time.
    private String visitWithWorker(TestFacility facility, UUID bath, Caller worker) {
        facility.unit(bath, "1");
        Instant due = clock.instant().truncatedTo(ChronoUnit.MINUTES).minus(Duration.ofMinutes(13));
        Map<String, Object> request = TestFacility.booking(due, due.plus(Duration.ofHours(1)), bath);
        request.putAll(Map.of(
                "residentId",
                ann,
                "consent",
                Map.of("by", "phone", "at", due.toString()),
                "overrideLimits",
                true,
                "visit",
                TestFacility.home("12 Lake Road")));
        ApiClient keeper = api.as(facility.keeper);
        String path = "/v1/bookings/" + keeper.post("/v1/bookings", request).text("/bookingId");
        keeper.post(path + "/confirm");
        api.as(worker).post(path + "/visit/departure", Map.of());
        clock.advance(Duration.ofMinutes(3));
        return path;
    }

    private void access(AccessWalk walk) {
        walk.on("openResource").as(Role.DEVICE, () -> {
            TestFacility facility = TestFacility.open(api);
            UUID kitchen = facility.room("Kitchen");
            // Start on the next half hour. The code works from 15 minutes before.
            Instant soon = Instant.ofEpochSecond((clock.instant().getEpochSecond() / 1800 + 1) * 1800);
            UUID id = facility.book(ann, soon, soon.plus(Duration.ofHours(2)), kitchen);
            String code = api.as(resident(ann))
                    .get("/v1/bookings/" + id + "/access-code")
                    .text("/code");
            clock.advance(Duration.between(clock.instant(), soon.minusSeconds(60)));
            return by(facility.lock).post("/v1/resources/" + kitchen + "/openings", Map.of("code", code));
        });
        walk.on("openDoor")
                .as(
                        Role.RESIDENT,
                        () -> by(resident(ann))
                                .post("/v1/bookings/" + behindALock().bookingId() + "/open"))
                .as(Role.KEEPER, () -> {
                    Booked locked = behindALock();
                    return by(locked.facility().keeper).post("/v1/bookings/" + locked.bookingId() + "/open");
                });
        allowKeepers(
                walk,
                "listUnsentCodes",
                (call, facility) -> call.get("/v1/facilities/" + facility.id + "/unsent-codes"));
        allowKeepers(
                walk, "getFacilityChanges", (call, facility) -> call.get("/v1/facilities/" + facility.id + "/changes"));
        allowKeepers(walk, "setOfflineCode", (call, facility) -> {
            Map<String, Object> room = TestFacility.resource("room", "Hall");
            room.put("lockId", "lock-" + UUID.randomUUID());
            return call.put("/v1/resources/" + facility.create(room) + "/offline-code", Map.of("code", "90412277"));
        });
        walk.on("handOut").as(Role.KEEPER, () -> {
            Booked booked = readyForHandOut();
            return by(booked.facility().keeper).post("/v1/bookings/" + booked.bookingId() + "/hand-out", Map.of());
        });
        walk.on("takeBack")
                .as(Role.KEEPER, () -> {
                    Booked booked = readyForHandOut();
                    String path = "/v1/bookings/" + booked.bookingId();
                    api.as(booked.facility().keeper).post(path + "/hand-out", Map.of());
                    String unit = api.as(resident(ann)).get(path).text("/lines/0/units/0/unitId");
                    return by(booked.facility().keeper)
                            .post(
                                    path + "/take-back",
                                    Map.of("units", List.of(Map.of("unitId", unit, "condition", "good"))));
                })
                .free("unitId", "BookingJourneyIT tests a unit of another booking");
    }

    /// Books a room whose lock is at the provider, and moves the clock to just before the start.
    private Booked behindALock() {
        LOCKS.stubFor(any(urlMatching("/locks/lock-of-the-walk-.*")).willReturn(ok()));
        TestFacility facility = TestFacility.open(api);
        Map<String, Object> room = TestFacility.resource("room", "Hall");
        room.put("lockId", "lock-of-the-walk-" + UUID.randomUUID());
        UUID hall = facility.create(room);
        Instant soon = Instant.ofEpochSecond((clock.instant().getEpochSecond() / 1800 + 1) * 1800);
        UUID id = facility.book(ann, soon, soon.plus(Duration.ofHours(1)), hall);
        clock.advance(Duration.between(clock.instant(), soon.minusSeconds(60)));
        return new Booked(facility, hall, id);
    }

    /// Books a series as Ann, and returns its id.
    private String seriesOfAnn(TestFacility facility) {
        return api.as(resident(ann))
                .post("/v1/booking-series", series(bookingRequest(facility)))
                .text("/seriesId");
    }

    /// Books a series for Ann as the agent, and returns its id.
    private String seriesBookedByAgent() {
        return api.as(agent)
                .post("/v1/booking-series", series(onBehalf(TestFacility.open(api))))
                .text("/seriesId");
    }

    private void accounts(AccessWalk walk) {
        String account = "/v1/facility-accounts/facility:";
        String days = "?from=2026-11-01&to=2026-11-30";
        allowKeepers(walk, "getFacilityAccount", (call, facility) -> call.get(account + facility.id));
        allowKeepers(
                walk,
                "getFacilityAccountStatement",
                (call, facility) -> call.get(account + facility.id + "/statement" + days));
        allowKeepers(
                walk,
                "exportFacilityAccountStatement",
                (call, facility) -> call.get(account + facility.id + "/statement-export" + days));
        allowKeepers(
                walk,
                "listFacilityTransfers",
                (call, facility) -> call.get("/v1/facility-transfers?party=facility:" + facility.id));
        walk.on("listFacilityAccounts").as(Role.OPERATOR, () -> by(operator).get("/v1/facility-accounts"));
        walk.on("recordFacilityTransfer")
                .as(Role.OPERATOR, () -> by(operator).post("/v1/facility-transfers", duePayout()));
        walk.on("reverseFacilityTransfer").as(Role.OPERATOR, () -> {
            String id =
                    api.as(operator).post("/v1/facility-transfers", duePayout()).text("/transferId");
            return by(operator).post("/v1/facility-transfers/" + id + "/reversal", Map.of("reason", "Wrong facility"));
        });
        allowKeepers(
                walk, "listFacilityCashRefunds", (call, facility) -> call.get(account + facility.id + "/cash-refunds"));
        allowKeepers(
                walk,
                "payFacilityCashRefund",
                (call, facility) ->
                        call.post(account + facility.id + "/cash-refunds/" + cashRefund(facility) + "/payment"));
    }

    private Map<String, Object> duePayout() {
        String party = "facility:" + TestFacility.open(api).id;
        Instant now = clock.instant();
        transaction.executeWithoutResult(_ -> ledger.post(new Journal(
                UUID.randomUUID(),
                UUID.randomUUID().toString(),
                "booking_paid",
                LocalDate.ofInstant(now, ZoneId.of(TestFacility.ZONE)),
                now,
                List.of(
                        new Entry(party, "booking_fee", new Money(100, "CNY")),
                        new Entry("payment-provider", "captured", new Money(-100, "CNY"))))));
        return Map.of("party", party, "kind", "payout", "amount", TestFacility.yuan(100), "reference", "BANK-1");
    }

    private String cashRefund(TestFacility facility) {
        UUID room = facility.create(TestFacility.priced("room", "Hall", Map.of("perHour", TestFacility.yuan(1000))));
        UUID id = facility.bookPaidInCash(UUID.randomUUID(), start(), start().plus(Duration.ofHours(1)), room);
        ApiClient keeper = api.as(facility.keeper);
        keeper.post("/v1/bookings/" + id + "/cancel", Map.of());
        return Awaitility.await()
                .atMost(Duration.ofSeconds(20))
                .pollInterval(Duration.ofMillis(30))
                .until(
                        () -> keeper.get("/v1/facility-accounts/facility:" + facility.id + "/cash-refunds")
                                .text("/items/0/refundId"),
                        refundId -> !refundId.isEmpty());
    }

    private Map<String, Object> later() {
        return Map.of(
                "start", start().plus(Duration.ofHours(3)).toString(),
                "end", start().plus(Duration.ofHours(4)).toString());
    }

    /// Creates a booking that awaits the keeper's approval.
    private Booked awaitingApproval() {
        TestFacility facility = TestFacility.open(api);
        UUID hall = facility.create(TestFacility.withRules("Hall", "approvalHours", 24));
        return new Booked(facility, hall, facility.book(ann, start(), start().plus(Duration.ofHours(1)), hall));
    }

    /// Creates a completed booking of a drill whose deposit is still held.
    private Booked withDeposit() {
        TestFacility facility = TestFacility.open(api);
        UUID drills =
                facility.create(TestFacility.priced("items", "Drill", Map.of("deposit", TestFacility.yuan(5000))));
        facility.unit(drills, "D-1");
        Instant soon = Instant.ofEpochSecond((clock.instant().getEpochSecond() / 1800 + 1) * 1800);
        UUID id = facility.bookPaidInCash(ann, soon, soon.plus(Duration.ofHours(1)), drills);
        facility.handOutAndTakeBack(id);
        return new Booked(facility, drills, id);
    }

    /// Puts Ann on the waiting list for a time that is taken.
    private UUID waiting() {
        Booked booked = booked();
        return UUID.fromString(api.as(resident(ann))
                .post(
                        "/v1/waiting-list",
                        Map.of(
                                "resourceId", booked.kitchen(),
                                "start", start().toString(),
                                "end", start().plus(Duration.ofHours(1)).toString()))
                .text("/waitingId"));
    }

    private static Map<String, Object> series(Map<String, Object> first) {
        return Map.of("recurrence", "FREQ=DAILY;COUNT=2", "booking", first);
    }

    private Booked booked() {
        TestFacility facility = TestFacility.open(api);
        UUID kitchen = facility.room("Kitchen");
        return new Booked(facility, kitchen, facility.book(ann, start(), start().plus(Duration.ofHours(1)), kitchen));
    }

    /// Books a drill for a time so soon that it can be handed out now.
    private Booked readyForHandOut() {
        TestFacility facility = TestFacility.open(api);
        UUID drills = facility.items("Drill", 1);
        Instant soon = Instant.ofEpochSecond((clock.instant().getEpochSecond() / 1800 + 1) * 1800);
        return new Booked(facility, drills, facility.book(ann, soon, soon.plus(Duration.ofHours(1)), drills));
    }

    private Map<String, Object> bookingRequest(TestFacility facility) {
        return booking(start(), start().plus(Duration.ofHours(1)), facility.room("Kitchen"));
    }

    private Map<String, Object> onBehalf(TestFacility facility) {
        Map<String, Object> wanted = new HashMap<>(bookingRequest(facility));
        wanted.put("residentId", ann);
        wanted.put("consent", Map.of("by", "phone", "at", clock.instant().toString()));
        return wanted;
    }

    private Instant start() {
        return clock.instant().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofDays(2));
    }

    private void allowEverybody(AccessWalk walk, String operationId, Function<TestFacility, String> path) {
        walk.on(operationId).asEverybody(() -> by(Tokens.withoutRoles()).get(path.apply(TestFacility.open(api))));
    }

    private void allowGuests(AccessWalk walk, String operationId, Function<TestFacility, String> path) {
        walk.on(operationId).asThePublic(() -> by(Tokens.withoutRoles()).get(path.apply(TestFacility.open(api))));
    }

    /// Registers an operation that the facility's keeper and operators may call.
    private void allowKeepers(
            AccessWalk walk, String operationId, BiFunction<OwnersCall, TestFacility, OwnersCall> call) {
        walk.on(operationId)
                .as(Role.KEEPER, () -> {
                    TestFacility facility = TestFacility.open(api);
                    return call.apply(by(facility.keeper), facility);
                })
                .as(Role.OPERATOR, () -> call.apply(by(operator), TestFacility.open(api)));
    }

    /// Refunds, corrections and series, and what an operator may do in the keeper's place.
    private void desk(AccessWalk walk) {
        Map<String, Object> refund = Map.of("reason", "goodwill");
        allowKeepers(walk, "refundBooking", (call, facility) -> call.post(paidInCash(facility) + "/refunds", refund));
        allowKeepers(
                walk,
                "previewBookingRefund",
                (call, facility) -> call.post(paidInCash(facility) + "/refund-previews", refund));
        allowKeepers(
                walk,
                "correctBooking",
                (call, facility) -> call.post(paidInCash(facility) + "/corrections", Map.of("action", "undo_cash")));
        walk.on("correctBooking")
                .free("unitId", "DeskIT tests a unit of another booking")
                .free("newUnitId", "DeskIT tests a unit of another resource");
        allowKeepers(walk, "getBookingContact", (call, facility) -> {
            reachable(ann, "+8613800000001");
            return call.get(paidInCash(facility) + "/contact");
        });
        allowOwners(walk, "listBookingCorrections", _ -> "/corrections", OwnersCall::get);
        Supplier<String> path = () -> "/v1/bookings/" + booked().bookingId();
        walk.on("listBookingCorrections")
                .as(Role.OPERATOR, () -> by(operator).get(path.get() + "/corrections"))
                .on("listBookingAdjustments")
                .as(Role.OPERATOR, () -> by(operator).get(path.get() + "/adjustments"))
                .on("adjustBooking")
                .as(Role.OPERATOR, () -> {
                    Booked booked = booked();
                    return by(operator)
                            .post(
                                    "/v1/bookings/" + booked.bookingId() + "/adjustments",
                                    Map.of(
                                            "from",
                                            "city",
                                            "to",
                                            "facility:" + booked.facility().id,
                                            "amount",
                                            TestFacility.yuan(100),
                                            "reason",
                                            "Cleaning"));
                })
                .on("changeTime")
                .as(Role.OPERATOR, () -> by(operator).put(path.get() + "/time", later()))
                .on("cancelBooking")
                .as(Role.OPERATOR, () -> by(operator).post(path.get() + "/cancel"))
                .on("getBookingCancellationTerms")
                .as(Role.OPERATOR, () -> by(operator).get(path.get() + "/cancellation-terms"))
                .on("handOut")
                .as(Role.OPERATOR, () -> by(operator).post(path.get() + "/hand-out", Map.of()))
                .on("takeBack")
                .as(Role.OPERATOR, () -> {
                    String started = path.get();
                    api.as(operator).post(started + "/hand-out", Map.of());
                    return by(operator).post(started + "/take-back", Map.of("units", List.of()));
                })
                .on("settleDeposit")
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .post(
                                        "/v1/bookings/" + withDeposit().bookingId() + "/deposit",
                                        Map.of("keep", TestFacility.yuan(0))));
        walk.on("confirmSeries")
                .as(
                        Role.RESIDENT,
                        () -> by(resident(ann))
                                .post("/v1/booking-series/" + seriesOfAnn(TestFacility.open(api)) + "/confirm"))
                .as(Role.AGENT, () -> by(agent).post("/v1/booking-series/" + seriesBookedByAgent() + "/confirm"));
        for (String step : List.of("confirm", "approve", "refuse")) {
            walk.on(step + "Series").as(Role.KEEPER, () -> {
                TestFacility facility = TestFacility.open(api);
                String url = "/v1/booking-series/" + seriesOfAnn(facility) + "/" + step;
                return step.equals("refuse")
                        ? by(facility.keeper).post(url, Map.of("reason", "other"))
                        : by(facility.keeper).post(url);
            });
        }
    }

    private String paidInCash(TestFacility facility) {
        UUID room = facility.create(TestFacility.priced("room", "Hall", Map.of("perHour", TestFacility.yuan(1000))));
        return "/v1/bookings/" + facility.bookPaidInCash(ann, start(), start().plus(Duration.ofHours(1)), room);
    }

    private void checkouts(AccessWalk walk) {
        for (Role role : List.of(Role.RESIDENT, Role.KEEPER, Role.AGENT)) {
            walk.on("createBookingCheckout").as(role, () -> {
                TestFacility facility = TestFacility.open(api);
                UUID hall = facility.create(
                        TestFacility.priced("room", "Hall", Map.of("perHour", TestFacility.yuan(1000))));
                String path = "/v1/bookings/" + facility.hold(ann, start(), start().plus(Duration.ofHours(1)), hall);
                api.as(resident(ann))
                        .post(path + "/confirm", Map.of("payment", Map.of("method", "provider", "checkout", true)));
                return by(role == Role.AGENT ? agent : role == Role.KEEPER ? facility.keeper : resident(ann))
                        .post(path + "/checkouts", FakeWallet.BY_QR_CODE);
            });
        }

        allowOwners(walk, "listBookingCheckouts", _ -> "/checkouts", OwnersCall::get);
        allowAgents(walk, "listBookingCheckouts", "/checkouts", OwnersCall::get);
        walk.on("listBookingCheckouts")
                .as(Role.OPERATOR, () -> by(operator).get("/v1/bookings/" + booked().bookingId() + "/checkouts"));
    }

    /// Registers an operation that an agent may call on a booking that the agent made.
    private void allowAgents(
            AccessWalk walk, String operationId, String part, BiFunction<OwnersCall, String, OwnersCall> call) {
        walk.on(operationId).as(Role.AGENT, () -> {
            String path = "/v1/bookings/"
                    + api.as(agent)
                            .post("/v1/bookings", onBehalf(TestFacility.open(api)))
                            .text("/bookingId");
            api.as(agent).post(path + "/confirm");
            return call.apply(by(agent), path + part);
        });
    }

    /// Registers an operation that the booking's resident and the facility's keeper may call.
    private void allowOwners(
            AccessWalk walk,
            String operationId,
            Function<Booked, String> part,
            BiFunction<OwnersCall, String, OwnersCall> call) {
        walk.on(operationId)
                .as(Role.RESIDENT, () -> {
                    Booked booked = booked();
                    return call.apply(by(resident(ann)), "/v1/bookings/" + booked.bookingId() + part.apply(booked));
                })
                .as(Role.KEEPER, () -> {
                    Booked booked = booked();
                    return call.apply(
                            by(booked.facility().keeper), "/v1/bookings/" + booked.bookingId() + part.apply(booked));
                });
    }
}
