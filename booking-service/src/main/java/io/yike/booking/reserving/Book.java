package io.yike.booking.reserving;

import io.yike.booking.BookingSettings;
import io.yike.booking.keeping.Facilities;
import io.yike.booking.keeping.Resources;
import io.yike.booking.keeping.domain.Facility;
import io.yike.booking.keeping.domain.Kind;
import io.yike.booking.keeping.domain.Resource;
import io.yike.booking.reserving.ClaimUnits.Ground;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.Booking.Consent;
import io.yike.booking.reserving.domain.Booking.Line;
import io.yike.booking.reserving.domain.BookingEvent;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.BadLine;
import io.yike.booking.reserving.domain.BookingRefusal.BadTime;
import io.yike.booking.reserving.domain.BookingRefusal.LineRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.Taken;
import io.yike.booking.reserving.domain.BookingRefusal.Unfair;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.domain.Decision;
import io.yike.booking.timing.FindFreeTimes;
import io.yike.booking.timing.FindFreeTimes.Wanted;
import io.yike.booking.timing.domain.TimeRules;
import io.yike.booking.timing.domain.WallClock;
import io.yike.kit.id.Ids;
import io.yike.kit.time.Span;
import io.yike.payments.Money;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Books a time, all lines or none, and keeps it from others by claims on units.
@Component
public class Book {

    private final Facilities facilities;
    private final Resources resources;
    private final Bookings bookings;
    private final ClaimUnits claimUnits;
    private final FindFreeTimes findFreeTimes;
    private final Usage usage;
    private final CheckFairUse judgeUse;
    private final BookingConsequences consequences;
    private final TurnedAway turnedAway;
    private final BookingSettings settings;
    private final Ids ids;
    private final Clock clock;

    Book(
            Facilities facilities,
            Resources resources,
            Bookings bookings,
            ClaimUnits claimUnits,
            FindFreeTimes findFreeTimes,
            Usage usage,
            CheckFairUse judgeUse,
            BookingConsequences consequences,
            TurnedAway turnedAway,
            BookingSettings settings,
            Ids ids,
            Clock clock) {
        this.facilities = facilities;
        this.resources = resources;
        this.bookings = bookings;
        this.claimUnits = claimUnits;
        this.findFreeTimes = findFreeTimes;
        this.usage = usage;
        this.judgeUse = judgeUse;
        this.consequences = consequences;
        this.turnedAway = turnedAway;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    /// What somebody wants.
    ///
    /// @param residentName null if nobody said it
    /// @param mayBookAt the facilities at which the caller may book
    public record Request(
            UUID residentId,
            @Nullable String residentName,
            @Nullable String sign,
            Span span,
            int people,
            List<Line> lines,
            String bookedBy,
            @Nullable Consent consent,
            Predicate<UUID> mayBookAt) {

        public Request {
            lines = List.copyOf(lines);
        }
    }

    /// Everything that is wanted, found.
    private record Found(Facility facility, List<Wanted> lines) {}

    /// Holds what is wanted until it is confirmed.
    @Transactional
    public Decision book(Request request) {
        return hold(request, settings.holdFor(), BookingEvent.HELD);
    }

    /// Holds what is wanted for somebody in line.
    @Transactional
    public Decision offer(Request request, Duration holdFor) {
        return hold(request, holdFor, BookingEvent.OFFERED);
    }

    private Decision hold(Request request, Duration holdFor, BookingEvent event) {
        List<Wanted> wanted = new ArrayList<>();
        for (int line = 0; line < request.lines().size(); line++) {
            Line of = request.lines().get(line);
            Optional<Resource> resource = resources
                    .find(of.resourceId())
                    .filter(it -> request.mayBookAt().test(it.facilityId()))
                    .filter(it -> wanted.isEmpty()
                            || it.facilityId()
                                    .equals(wanted.getFirst().resource().facilityId()));
            if (resource.isEmpty()) {
                return new Decision.Denied(new BadLine(LineRefusal.RESOURCE_UNKNOWN, line));
            }
            wanted.add(new Wanted(resource.get(), of.quantity()));
        }
        Facility facility =
                facilities.find(wanted.getFirst().resource().facilityId()).orElseThrow();
        Found found = new Found(facility, wanted);
        Optional<BookingRefusal> refused = refuse(found, request).or(() -> refuse(found, request.span()));
        if (refused.isPresent()) {
            return new Decision.Denied(refused.get());
        }
        usage.lock(facility.id(), request.residentId());
        Ground ground = claimUnits.lock(wanted);
        Optional<BookingRefusal> impossible = ground.twice()
                .map(line -> (BookingRefusal) new BadLine(LineRefusal.RESOURCE_TWICE, line))
                .or(() -> ground.tooLarge().map(line -> new BadLine(LineRefusal.QUANTITY_TOO_LARGE, line)))
                .or(() -> unfair(found, ground, request.residentId(), request.span(), null));
        if (impossible.isPresent()) {
            return new Decision.Denied(impossible.get());
        }
        Instant now = clock.instant();
        Booking booking = new Booking(
                ids.next(),
                facility.id(),
                request.residentId(),
                request.residentName(),
                request.sign(),
                request.span(),
                request.people(),
                request.lines(),
                new BookingState.Held(now.plus(holdFor)),
                request.bookedBy(),
                request.consent(),
                null,
                charges(found.lines(), request.span(), facility.zone()),
                1,
                now);
        Optional<ClaimUnits.Plan> plan = claimUnits.plan(ground, booking.id(), booking.times());
        if (plan.isEmpty()) {
            Resource first = found.lines().getFirst().resource();
            // The city counts these as unmet demand for shared rooms and tools.
            if (event == BookingEvent.HELD && !first.isStall() && !first.isCareSlot()) {
                turnedAway.count(facility.id(), first.kind());
            }
            // Somebody in line stays there, and is told nothing.
            return new Decision.Denied(
                    new Taken(event == BookingEvent.HELD ? next(found, request.span(), null) : List.of()));
        }
        bookings.add(booking, event);
        claimUnits.claim(booking.id(), plan.get());
        consequences.follow(booking, event);
        return new Decision.Changed(booking, event);
    }

    /// Checks that a locked booking can have the times of `moved`.
    ///
    /// @param claim whether to claim them if it can
    /// @return why it cannot; empty if it can
    Optional<BookingRefusal> move(Booking booking, Booking moved, boolean claim) {
        Span to = moved.span();
        if (booking.times().contains(to)) {
            return Optional.empty();
        }
        Found found = new Found(facilities.find(booking.facilityId()).orElseThrow(), wanted(booking));
        Optional<BookingRefusal> refused = retired(found).or(() -> refuse(found, to));
        if (refused.isPresent()) {
            return refused;
        }
        usage.lock(booking.facilityId(), booking.residentId());
        Ground ground = claimUnits.lock(found.lines());
        Optional<BookingRefusal> unfair = unfair(found, ground, booking.residentId(), to, booking.id());
        if (unfair.isPresent()) {
            return unfair;
        }
        Optional<ClaimUnits.Plan> plan = claimUnits.plan(ground, booking.id(), moved.times());
        if (plan.isEmpty()) {
            return Optional.of(new Taken(next(found, to, booking.id())));
        }
        if (claim) {
            claimUnits.claim(booking.id(), plan.get());
        }
        return Optional.empty();
    }

    /// What a booking is for.
    public List<Wanted> wanted(Booking booking) {
        return booking.lines().stream()
                .map(line -> new Wanted(resources.find(line.resourceId()).orElseThrow(), line.quantity()))
                .toList();
    }

    /// How much more a longer time costs than what is paid for; empty if it costs no more.
    static Optional<Money> more(List<Wanted> lines, Span paid, Span longer, ZoneId zone) {
        Money before = fee(charges(lines, paid, zone));
        Money after = fee(charges(lines, longer, zone));
        return Optional.ofNullable(after)
                .map(fee -> before == null ? fee : fee.minus(before))
                .filter(Money::isPositive);
    }

    private static @Nullable Money fee(@Nullable Charges charges) {
        return charges == null ? null : charges.fee();
    }

    private static @Nullable Charges charges(List<Wanted> lines, Span span, ZoneId zone) {
        return charges(lines, WallClock.length(span, zone));
    }

    /// The charges for this length by the current tariffs; null if it is free.
    static @Nullable Charges charges(List<Wanted> lines, Duration length) {
        return Charges.of(
                        lines.stream()
                                .flatMap(wanted -> Stream.ofNullable(
                                                wanted.resource().profile().pricing())
                                        .map(pricing -> new Charges.Priced(pricing, wanted.quantity())))
                                .toList(),
                        length)
                .orElse(null);
    }

    /// Why it is not the resident's turn.
    private Optional<BookingRefusal> unfair(
            Found found, Ground ground, UUID residentId, Span span, @Nullable UUID except) {
        return judgeUse.refuse(new CheckFairUse.Case(
                        found.facility(),
                        found.lines(),
                        ground.units(),
                        residentId,
                        facilities.groupsOf(found.facility().id(), residentId),
                        span,
                        except))
                .map(Unfair::new);
    }

    private List<Span> next(Found found, Span span, @Nullable UUID except) {
        return findFreeTimes.next(
                found.facility(),
                found.lines(),
                span.start(),
                WallClock.length(span, found.facility().zone()),
                except);
    }

    /// Why something is not for this resident, or not for so many.
    private Optional<BookingRefusal> refuse(Found found, Request request) {
        Set<String> groups = facilities.groupsOf(found.facility().id(), request.residentId());
        for (int line = 0; line < found.lines().size(); line++) {
            Optional<LineRefusal> why = refuse(found.lines().get(line), request.people(), groups);
            if (why.isPresent()) {
                return Optional.of(new BadLine(why.get(), line));
            }
        }
        return Optional.empty();
    }

    private static Optional<LineRefusal> refuse(Wanted wanted, int people, Set<String> groups) {
        Resource resource = wanted.resource();
        Set<String> forGroups = resource.profile().rules().groups();
        if (resource.retired()) {
            return Optional.of(LineRefusal.RESOURCE_RETIRED);
        }
        if (resource.kind() == Kind.ROOM && wanted.quantity() > 1) {
            return Optional.of(LineRefusal.QUANTITY_TOO_LARGE);
        }
        if (people > resource.profile().rules().capacity()) {
            return Optional.of(LineRefusal.TOO_MANY_PEOPLE);
        }
        return !forGroups.isEmpty() && Collections.disjoint(forGroups, groups)
                ? Optional.of(LineRefusal.GROUP_REQUIRED)
                : Optional.empty();
    }

    private static Optional<BookingRefusal> retired(Found found) {
        return IntStream.range(0, found.lines().size())
                .filter(line -> found.lines().get(line).resource().retired())
                .mapToObj(line -> (BookingRefusal) new BadLine(LineRefusal.RESOURCE_RETIRED, line))
                .findFirst();
    }

    /// Why somebody could never have this, at whatever time; empty if they could.
    Optional<LineRefusal> never(Wanted wanted, UUID residentId) {
        Resource resource = wanted.resource();
        long units = resource.units().stream().filter(unit -> !unit.retired()).count();
        return refuse(wanted, 1, facilities.groupsOf(resource.facilityId(), residentId))
                .or(() -> resource.kind() == Kind.ITEMS && wanted.quantity() > units
                        ? Optional.of(LineRefusal.QUANTITY_TOO_LARGE)
                        : Optional.empty());
    }

    /// Why the time is not allowed by the rules of one of them.
    private Optional<BookingRefusal> refuse(Found found, Span span) {
        for (int line = 0; line < found.lines().size(); line++) {
            int of = line;
            Optional<BookingRefusal> refused = TimeRules.refuse(
                            findFreeTimes.terms(
                                    found.facility(), found.lines().get(line).resource()),
                            span,
                            clock.instant())
                    .map(why -> new BadTime(why, of));
            if (refused.isPresent()) {
                return refused;
            }
        }
        return Optional.empty();
    }
}
