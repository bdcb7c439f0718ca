package io.yike.booking.calendars;

import io.yike.booking.availability.FindFreeTimes;
import io.yike.booking.calendars.Calendar.Entry;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.FeedsApi;
import io.yike.contracts.booking.model.AvailabilityFeedJson;
import io.yike.contracts.booking.model.CalendarJson;
import io.yike.contracts.booking.model.CalendarListJson;
import io.yike.contracts.booking.model.FeedContentJson;
import io.yike.contracts.booking.model.FreeSpanJson;
import io.yike.contracts.booking.model.NewCalendarJson;
import io.yike.contracts.booking.model.ResourceAvailabilityJson;
import io.yike.contracts.booking.model.ResourceKindJson;
import io.yike.csv.Csv;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Capped;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class FeedsController implements FeedsApi {

    private static final Duration CALENDAR_HISTORY = Duration.ofDays(30);
    private static final Duration FEED_HORIZON = Duration.ofDays(7);
    private static final Duration LONGEST_EXPORT = Duration.ofDays(400);
    private static final int MAX_EXPORTED_BOOKINGS = 50_000;
    private static final int TTL_SECONDS = 60;
    private static final MediaType CALENDAR = MediaType.parseMediaType("text/calendar;charset=UTF-8");
    private static final MediaType CSV = MediaType.parseMediaType("text/csv;charset=UTF-8");

    /// A local time format that spreadsheets recognise.
    private static final DateTimeFormatter LOCAL_TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm");

    private final CalendarFeeds feeds;
    private final ManageCalendarLinks manageLinks;
    private final LinkTokens tokens;
    private final Facilities facilities;
    private final Resources resources;
    private final FindFreeTimes findFreeTimes;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    FeedsController(
            CalendarFeeds feeds,
            ManageCalendarLinks manageLinks,
            LinkTokens tokens,
            Facilities facilities,
            Resources resources,
            FindFreeTimes findFreeTimes,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock) {
        this.feeds = feeds;
        this.manageLinks = manageLinks;
        this.tokens = tokens;
        this.facilities = facilities;
        this.resources = resources;
        this.findFreeTimes = findFreeTimes;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    /// Creates a calendar link. The response that is stored for idempotent retries must not contain the token, so
    /// the feed's path is added afterwards.
    @Override
    public ResponseEntity<CalendarJson> createCalendar(String idempotencyKey, NewCalendarJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.KEEPER);
        UUID resourceId = request.getResourceId();
        ResponseEntity<CalendarJson> created =
                idempotency.once("createCalendar", idempotencyKey, request, CalendarJson.class, () -> {
                    CalendarFeeds.Link link = resourceId == null
                            ? manageLinks.createForResident(resident(caller))
                            : manageLinks.createForResource(resources
                                    .find(resourceId)
                                    .filter(resource -> Refusals.isKeeperOf(caller, resource.facilityId()))
                                    .orElseThrow(() -> Refusals.unprocessable(
                                            "resource_unknown", "The resource does not exist here", "resourceId")));
                    return ResponseEntity.status(HttpStatus.CREATED).body(wire(link));
                });
        CalendarJson calendar = Objects.requireNonNull(created.getBody());
        return ResponseEntity.status(created.getStatusCode())
                .cacheControl(CacheControl.noStore())
                .body(calendar.path("/v1/calendar-feeds/" + tokens.token(calendar.getCalendarId())));
    }

    private static UUID resident(Caller caller) {
        Set<UUID> ownResidentIds = partyIds(caller, Role.RESIDENT, "resident");
        if (ownResidentIds.size() != 1) {
            throw Refusals.unprocessable("resident_required", "The resident must be specified", "resourceId");
        }
        return ownResidentIds.iterator().next();
    }

    private static Set<UUID> partyIds(Caller caller, Role role, String kind) {
        return caller.has(role)
                ? caller.idsOf(kind).stream()
                        .flatMap(id -> parseId(id).stream())
                        .collect(Collectors.toUnmodifiableSet())
                : Set.of();
    }

    private static Optional<UUID> parseId(String text) {
        try {
            return Optional.of(UUID.fromString(text));
        } catch (IllegalArgumentException notAUuid) {
            return Optional.empty();
        }
    }

    @Override
    public ResponseEntity<CalendarListJson> listCalendars() {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.KEEPER);
        var links = feeds.list(partyIds(caller, Role.RESIDENT, "resident"), partyIds(caller, Role.KEEPER, "facility"));
        return ResponseEntity.ok(new CalendarListJson(links.map(FeedsController::wire)).truncated(links.truncated()));
    }

    @Override
    public ResponseEntity<CalendarJson> revokeCalendar(UUID calendarId) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.KEEPER);
        CalendarFeeds.Link link =
                feeds.find(calendarId).filter(found -> isOwn(caller, found)).orElseThrow(Refusals::notFound);
        return ResponseEntity.ok(wire(manageLinks.revoke(link)));
    }

    private static boolean isOwn(Caller caller, CalendarFeeds.Link link) {
        UUID residentId = link.residentId();
        UUID facilityId = link.facilityId();
        return (residentId != null && caller.is(Role.RESIDENT, residentId))
                || (facilityId != null && Refusals.isKeeperOf(caller, facilityId));
    }

    @Override
    public ResponseEntity<String> getCalendarFeed(String token) {
        CalendarFeeds.Link link = tokens.find(token)
                .flatMap(feeds::find)
                .filter(found -> !found.revoked())
                .orElseThrow(Refusals::notFound);
        Instant from = clock.instant().minus(CALENDAR_HISTORY);
        UUID residentId = link.residentId();
        UUID resourceId = link.resourceId();
        var calendar = residentId != null
                ? new Calendar(
                        "Bookings",
                        feeds.bookingsOfResident(residentId, from).stream()
                                .map(booked -> entry(booked, booked.resourceNames(), location(booked)))
                                .toList())
                : new Calendar(
                        resources
                                .find(Objects.requireNonNull(resourceId))
                                .orElseThrow()
                                .profile()
                                .name(),
                        feeds.bookingsOfResource(Objects.requireNonNull(resourceId), from).stream()
                                .map(booked -> entry(booked, "Booked", null))
                                .toList());
        String text = calendar.text();
        // The ETag lets a client that already has this text get 304 Not Modified.
        return ResponseEntity.ok()
                .contentType(CALENDAR)
                .cacheControl(CacheControl.noCache().cachePrivate())
                .header("Content-Disposition", "inline; filename=\"yike.ics\"")
                .eTag("\"" + UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)) + "\"")
                .body(text);
    }

    private static String location(CalendarFeeds.FeedBooking booked) {
        String address = booked.address();
        return address == null ? booked.facility() : booked.facility() + ", " + address;
    }

    private static Entry entry(CalendarFeeds.FeedBooking booked, String summary, @Nullable String location) {
        return new Entry(
                booked.bookingId(),
                booked.span().start(),
                booked.span().end(),
                summary,
                location,
                !booked.state().equals("held") && !booked.state().equals("requested"),
                booked.changedAt(),
                booked.version());
    }

    @Override
    public ResponseEntity<AvailabilityFeedJson> getAvailabilityFeed(UUID facilityId) {
        Facility facility = facilities.find(facilityId).orElseThrow(Refusals::notFound);
        Instant now = clock.instant();
        Span within = new Span(now, now.plus(FEED_HORIZON));
        var all = resources.list(facilityId);
        Map<UUID, List<Span>> free = findFreeTimes.freeByResource(facility, all, within);
        return ResponseEntity.ok()
                .cacheControl(
                        CacheControl.maxAge(Duration.ofSeconds(TTL_SECONDS)).cachePrivate())
                .body(new AvailabilityFeedJson(
                        WireValues.time(now),
                        TTL_SECONDS,
                        new FeedContentJson(all.stream()
                                .filter(resource -> !resource.retired())
                                .map(resource -> new ResourceAvailabilityJson(
                                        resource.id(),
                                        ResourceKindJson.fromValue(WireValues.wireValue(resource.kind())),
                                        resource.profile().name(),
                                        free.getOrDefault(resource.id(), List.of()).stream()
                                                .map(span -> new FreeSpanJson(
                                                        WireValues.time(span.start()), WireValues.time(span.end())))
                                                .toList()))
                                .toList())));
    }

    @Override
    public ResponseEntity<String> exportBookings(OffsetDateTime from, OffsetDateTime until, UUID facilityId) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER);
        Facility facility = facilities
                .find(facilityId)
                .filter(_ -> Refusals.isKeeperOf(caller, facilityId))
                .orElseThrow(Refusals::notFound);
        DateTimeFormatter localTime = LOCAL_TIME.withZone(facility.zone());
        Span span = Span.find(WireValues.instant("from", from), WireValues.instant("until", until))
                .orElseThrow(
                        () -> Refusals.unprocessable("range_empty", "The time range ends before it starts", "until"));
        if (span.length().compareTo(LONGEST_EXPORT) > 0) {
            throw Refusals.unprocessable("range_too_large", "The time range is too long", "until");
        }
        var exported = Capped.of(MAX_EXPORTED_BOOKINGS, limit -> feeds.bookingsOfFacility(facilityId, span, limit));
        if (exported.isCut()) {
            throw Refusals.unprocessable(
                    "range_too_large", "The time range has more than " + MAX_EXPORTED_BOOKINGS + " bookings", "until");
        }
        var file =
                new StringBuilder(Csv.header("booking", "start", "end", "what", "people", "state", "resident", "name"));
        exported.items()
                .forEach(booked -> file.append(Csv.row(
                        booked.bookingId(),
                        localTime.format(booked.span().start()),
                        localTime.format(booked.span().end()),
                        booked.resourceNames(),
                        booked.people(),
                        booked.state(),
                        booked.residentId(),
                        booked.residentName())));
        return ResponseEntity.ok()
                .contentType(CSV)
                .header("Content-Disposition", "attachment; filename=\"bookings.csv\"")
                .body(file.toString());
    }

    private static CalendarJson wire(CalendarFeeds.Link link) {
        return new CalendarJson(link.id(), link.revoked(), WireValues.time(link.createdAt()))
                .residentId(link.residentId())
                .resourceId(link.resourceId());
    }
}
