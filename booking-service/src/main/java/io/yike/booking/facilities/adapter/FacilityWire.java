package io.yike.booking.facilities.adapter;

import io.yike.booking.facilities.ManageFacilities;
import io.yike.booking.facilities.domain.Description;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.FairLimits;
import io.yike.booking.facilities.domain.Kind;
import io.yike.booking.facilities.domain.LoanTerms;
import io.yike.booking.facilities.domain.Pricing;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Resource.Profile;
import io.yike.booking.facilities.domain.Rules;
import io.yike.booking.facilities.wire.PricingWire;
import io.yike.booking.facilities.wire.WeeklyHoursWire;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.model.CoolDownJson;
import io.yike.contracts.booking.model.DayOpeningJson;
import io.yike.contracts.booking.model.FacilityJson;
import io.yike.contracts.booking.model.FairUseJson;
import io.yike.contracts.booking.model.HoursJson;
import io.yike.contracts.booking.model.KeptJson;
import io.yike.contracts.booking.model.LoanDefaultsJson;
import io.yike.contracts.booking.model.NewFacilityJson;
import io.yike.contracts.booking.model.NewResourceJson;
import io.yike.contracts.booking.model.ResourceEditJson;
import io.yike.contracts.booking.model.ResourceKindJson;
import io.yike.contracts.booking.model.RulesJson;
import io.yike.contracts.booking.model.SpecialDayJson;
import io.yike.contracts.booking.model.WeeklyOpeningJson;
import io.yike.contracts.booking.model.WorkingHoursJson;
import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.kit.name.BilingualName;
import io.yike.kit.time.Holidays;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import io.yike.travel.Coordinate;
import io.yike.travel.Datum;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Maps facilities and resources to and from their API types.
final class FacilityWire {

    private static final int DEFAULT_HORIZON_DAYS = 60;
    private static final int DEFAULT_NO_SHOW_MINUTES = 30;

    private FacilityWire() {}

    static ManageFacilities.Profile profile(NewFacilityJson wire, @Nullable Facility current) {
        GeoPointJson location = wire.getLocation();
        Coordinate point = Datum.convert(location.getLat(), location.getLng(), location.getDatum());
        return new ManageFacilities.Profile(
                new BilingualName(
                        wire.getName(),
                        Description.edited(current == null ? null : current.secondName(), wire.getSecondName())),
                wire.getAddress(),
                Description.edited(
                        current != null && Objects.equals(current.address(), wire.getAddress())
                                ? current.secondAddress()
                                : null,
                        wire.getSecondAddress()),
                Description.edited(current == null ? null : current.phone(), wire.getPhone()),
                point.latitude(),
                point.longitude(),
                zone(wire.getZone()),
                hours(wire.getHours()).with(holidays(wire.getHours(), current)),
                occasions(wire.getHours()),
                limits(wire.getFairUse(), current != null && current.limits().overdueBlocks()),
                loanDefaults(wire.getLoanDefaults()),
                Boolean.TRUE.equals(wire.getRetired()));
    }

    private static @Nullable LoanTerms loanDefaults(@Nullable LoanDefaultsJson wire) {
        return wire == null ? null : LoanTerms.edited(null, wire.getLoanDays(), wire.getRenewals());
    }

    private static FairLimits limits(@Nullable FairUseJson wire, boolean overdueBlocks) {
        if (wire == null) {
            return new FairLimits(null, null, overdueBlocks);
        }
        CoolDownJson coolDown = wire.getCoolDown();
        return new FairLimits(
                wire.getPerWeek(),
                coolDown == null
                        ? null
                        : new FairLimits.CoolDown(
                                coolDown.getNoShows(),
                                Duration.ofDays(coolDown.getWithinDays()),
                                Duration.ofDays(coolDown.getDays())),
                Objects.requireNonNullElse(wire.getOverdueBlocks(), overdueBlocks));
    }

    private static @Nullable FairUseJson limits(FairLimits limits) {
        if (limits.equals(FairLimits.none())) {
            return null;
        }
        FairLimits.CoolDown coolDown = limits.coolDown();
        return new FairUseJson()
                .perWeek(limits.perWeek())
                .overdueBlocks(limits.overdueBlocks() ? true : null)
                .coolDown(
                        coolDown == null
                                ? null
                                : new CoolDownJson(
                                        coolDown.noShows(),
                                        Math.toIntExact(coolDown.within().toDays()),
                                        Math.toIntExact(coolDown.length().toDays())));
    }

    private static ZoneId zone(String name) {
        if (!ZoneId.getAvailableZoneIds().contains(name)) {
            throw Refusals.unprocessable("zone_unknown", "The time zone does not exist", "zone");
        }
        try {
            return ZoneId.of(name);
        } catch (DateTimeException unknown) {
            throw Refusals.unprocessable("zone_unknown", "The time zone does not exist", "zone");
        }
    }

    private static OpeningHours hours(HoursJson wire) {
        Map<DayOfWeek, List<Opening>> weekly = WeeklyHoursWire.weekly(wire.getWeekly());
        Map<LocalDate, List<Opening>> exceptions = new HashMap<>();
        for (int i = 0; i < wire.getExceptions().size(); i++) {
            var day = wire.getExceptions().get(i);
            String field = "hours.exceptions[" + i + "]";
            List<Opening> openings = day.getOpenings().stream()
                    .map(opening -> WeeklyHoursWire.opening(opening.getFrom(), opening.getTo(), field))
                    .toList();
            if (exceptions.put(day.getDate(), openings) != null) {
                throw WeeklyHoursWire.invalid(field);
            }
        }
        return new OpeningHours(weekly, exceptions);
    }

    private static Holidays holidays(HoursJson wire, @Nullable Facility current) {
        Holidays saved = current == null ? Holidays.NONE : current.hours().holidays();
        return new Holidays(Objects.requireNonNullElse(wire.getFollowsHolidays(), saved.followed()), saved.dates());
    }

    private static Map<LocalDate, String> occasions(HoursJson wire) {
        Map<LocalDate, String> occasions = new HashMap<>();
        for (SpecialDayJson day : wire.getExceptions()) {
            if (day.getReason() != null) {
                occasions.put(day.getDate(), day.getReason());
            }
        }
        return occasions;
    }

    static FacilityJson facility(Facility facility) {
        LoanTerms loan = facility.loanDefaults();
        return new FacilityJson(
                        facility.id(),
                        facility.name(),
                        new GeoPointJson(facility.lat(), facility.lng()).datum(GeoPointJson.DatumEnum.WGS84),
                        facility.zone().getId(),
                        hours(facility),
                        WireValues.time(facility.createdAt()))
                .secondName(facility.secondName())
                .address(facility.address())
                .secondAddress(facility.secondAddress())
                .phone(facility.phone())
                .fairUse(limits(facility.limits()))
                .loanDefaults(loan == null ? null : new LoanDefaultsJson(loan.days()).renewals(loan.renewals()))
                .retired(facility.retired());
    }

    private static HoursJson hours(Facility facility) {
        OpeningHours hours = facility.hours();
        List<WeeklyOpeningJson> weekly = WeeklyHoursWire.weekly(hours);
        Holidays holidays = hours.holidays();
        return new HoursJson(
                        weekly,
                        hours.exceptions().entrySet().stream()
                                .sorted(Map.Entry.comparingByKey())
                                .map(day -> new SpecialDayJson(
                                                day.getKey(),
                                                day.getValue().stream()
                                                        .map(opening -> new DayOpeningJson(
                                                                WireValues.clock(opening.opensMinute()),
                                                                WireValues.clock(opening.closesMinute())))
                                                        .toList())
                                        .reason(facility.occasions().get(day.getKey())))
                                .toList())
                .followsHolidays(holidays.followed() ? null : Boolean.FALSE)
                .holidays(
                        holidays.dates().isEmpty()
                                ? null
                                : holidays.dates().stream().sorted().toList());
    }

    static Kind kind(ResourceKindJson wire) {
        return WireValues.constant(Kind.class, wire.getValue());
    }

    static Profile profile(NewResourceJson wire, Facility facility) {
        return profile(
                wire.getName(),
                Description.NONE.with(new Description.Edit(
                        wire.getSecondName(),
                        wire.getDetails(),
                        wire.getSecondDetails(),
                        wire.getPicture(),
                        wire.getCategories())),
                wire.getFeatures(),
                List.of(),
                wire.getPhotoIds(),
                withLoan(
                        rules(wire.getRules(), false, null),
                        wire.getRules(),
                        kind(wire.getKind()),
                        wire.getFeatures(),
                        facility.loanDefaults()),
                wire.getBlackouts(),
                PricingWire.pricing(wire.getPricing()),
                wire.getLockId(),
                wire.getHours());
    }

    static Profile profile(ResourceEditJson wire, Kind kind, Profile current) {
        return profile(
                wire.getName(),
                current.description()
                        .with(new Description.Edit(
                                wire.getSecondName(),
                                wire.getDetails(),
                                wire.getSecondDetails(),
                                wire.getPicture(),
                                wire.getCategories())),
                wire.getFeatures(),
                current.photos(),
                wire.getPhotoIds(),
                withLoan(
                        rules(
                                wire.getRules(),
                                current.rules().selfService(),
                                current.rules().visitMetres()),
                        wire.getRules(),
                        kind,
                        wire.getFeatures(),
                        current.rules().loan()),
                wire.getBlackouts(),
                PricingWire.pricing(wire.getPricing()),
                wire.getLockId(),
                wire.getHours());
    }

    private static Profile profile(
            String name,
            Description description,
            @Nullable List<String> features,
            List<String> photos,
            @Nullable List<UUID> photoIds,
            Rules rules,
            @Nullable List<TimeWindowJson> blackouts,
            @Nullable Pricing pricing,
            @Nullable String lockId,
            @Nullable WorkingHoursJson hours) {

        if (!rules.areConsistent()) {
            throw Refusals.unprocessable("rules_invalid", "The rules contradict each other", "rules.maxMinutes");
        }
        List<Span> spans = new ArrayList<>();
        for (TimeWindowJson window : Objects.requireNonNullElse(blackouts, List.<TimeWindowJson>of())) {
            String field = "blackouts[" + spans.size() + "]";
            spans.add(Span.find(
                            WireValues.instant(field + ".start", window.getStart()),
                            WireValues.instant(field + ".end", window.getEnd()))
                    .orElseThrow(() -> Refusals.unprocessable(
                            "blackout_invalid", "The blackout ends before it starts", field + ".end")));
        }
        return new Profile(
                name,
                description,
                Objects.requireNonNullElse(features, List.of()),
                photos,
                Objects.requireNonNullElse(photoIds, List.of()),
                rules,
                spans,
                pricing,
                lockId,
                hours == null ? null : new OpeningHours(WeeklyHoursWire.weekly(hours.getWeekly()), Map.of()));
    }

    /// Returns the parent room after an edit, in which null keeps it and an empty text removes it.
    static @Nullable UUID parentId(ResourceEditJson wire, Resource current) {
        String parentId = wire.getParentId();
        if (parentId == null) {
            return current.parentId();
        }
        return parentId.isEmpty() ? null : UUID.fromString(parentId);
    }

    private static Rules rules(RulesJson wire, boolean selfService, @Nullable Integer visitMetres) {
        return new Rules(
                Duration.ofMinutes(wire.getStepMinutes()),
                Duration.ofMinutes(wire.getMinMinutes()),
                Duration.ofMinutes(wire.getMaxMinutes()),
                minutes(wire.getLeadMinutes(), 0),
                Objects.requireNonNullElse(wire.getHorizonDays(), DEFAULT_HORIZON_DAYS),
                minutes(wire.getBufferBeforeMinutes(), 0),
                minutes(wire.getBufferAfterMinutes(), 0),
                minutes(wire.getNoShowMinutes(), DEFAULT_NO_SHOW_MINUTES),
                Objects.requireNonNullElse(wire.getCapacity(), Rules.NO_CAPACITY),
                Set.copyOf(Objects.requireNonNullElse(wire.getGroups(), List.of())),
                wire.getPerWeek(),
                wire.getPerResident(),
                groupShare(wire.getKept()),
                wire.getApprovalHours() == null ? null : Duration.ofHours(wire.getApprovalHours()),
                Boolean.TRUE.equals(wire.getOvernight()),
                Objects.requireNonNullElse(wire.getSelfService(), selfService),
                wire.getVisitMetres() == null ? visitMetres : wire.getVisitMetres(),
                null);
    }

    /// Adds the loan terms, which only a tool can have.
    ///
    /// @param unedited the terms for what the request omits
    private static Rules withLoan(
            Rules rules, RulesJson wire, Kind kind, @Nullable List<String> features, @Nullable LoanTerms unedited) {
        boolean isTool = kind == Kind.ITEMS
                && rules.visitMetres() == null
                && (features == null || !features.contains(Resource.STALL));
        return isTool ? rules.withLoan(LoanTerms.edited(unedited, wire.getLoanDays(), wire.getRenewals())) : rules;
    }

    private static Rules.@Nullable GroupShare groupShare(@Nullable KeptJson wire) {
        return wire == null
                ? null
                : new Rules.GroupShare(
                        wire.getGroup(), wire.getPercent(), Duration.ofHours(wire.getUntilHoursBefore()));
    }

    private static Duration minutes(@Nullable Integer wire, int otherwise) {
        return Duration.ofMinutes(Objects.requireNonNullElse(wire, otherwise));
    }
}
