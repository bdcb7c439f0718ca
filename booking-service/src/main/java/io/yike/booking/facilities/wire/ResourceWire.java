package io.yike.booking.facilities.wire;

import io.yike.booking.BookingSettings;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.LoanTerms;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Resource.Profile;
import io.yike.booking.facilities.domain.Rules;
import io.yike.booking.facilities.domain.Unit;
import io.yike.booking.facilities.domain.UnitStatus;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.model.ConditionJson;
import io.yike.contracts.booking.model.KeptJson;
import io.yike.contracts.booking.model.ResourceJson;
import io.yike.contracts.booking.model.ResourceKindJson;
import io.yike.contracts.booking.model.RulesJson;
import io.yike.contracts.booking.model.UnitHolderJson;
import io.yike.contracts.booking.model.UnitJson;
import io.yike.contracts.booking.model.UnitStatusJson;
import io.yike.contracts.booking.model.WorkingHoursJson;
import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Maps resources to their API type.
@Component
public class ResourceWire {

    private final Resources resources;
    private final BookingSettings settings;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    ResourceWire(Resources resources, BookingSettings settings, CurrentCaller currentCaller, Clock clock) {
        this.resources = resources;
        this.settings = settings;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    public ResourceJson wire(Resource resource) {
        return wire(List.of(resource)).getFirst();
    }

    public List<ResourceJson> wire(List<Resource> all) {
        List<UUID> withUnits = all.stream()
                .filter(resource -> !resource.units().isEmpty())
                .map(Resource::id)
                .toList();
        Map<UUID, UnitStatus> statuses = withUnits.isEmpty() ? Map.of() : resources.unitStatuses(withUnits);
        return all.stream().map(resource -> resource(resource, statuses)).toList();
    }

    /// Maps a resource. A guest gets neither the lock's id, nor references into the object store, nor a group's share.
    private ResourceJson resource(Resource resource, Map<UUID, UnitStatus> statuses) {
        Profile profile = resource.profile();
        boolean isGuest = Guests.isGuest();
        OpeningHours hours = profile.hours();
        return new ResourceJson(
                        resource.id(),
                        resource.facilityId(),
                        ResourceKindJson.fromValue(WireValues.wireValue(resource.kind())),
                        profile.name(),
                        profile.features(),
                        isGuest ? List.of() : profile.photos(),
                        isGuest ? rules(profile.rules()).kept(null) : rules(profile.rules()),
                        profile.blackouts().stream().map(ResourceWire::window).toList(),
                        resource.retired(),
                        resource.units().stream()
                                .map(unit -> unit(resource, unit, Objects.requireNonNull(statuses.get(unit.id()))))
                                .toList(),
                        resource.parts(),
                        WireValues.time(resource.createdAt()))
                .parentId(resource.parentId())
                .secondName(profile.description().secondName())
                .details(profile.description().details())
                .secondDetails(profile.description().secondDetails())
                .picture(profile.description().picture())
                .categories(nullIfEmpty(profile.description().categories()))
                .photoNames(isGuest ? null : nullIfEmpty(profile.description().photoNames()))
                .photoIds(profile.photoIds())
                .pricing(PricingWire.pricing(profile.pricing()))
                .hours(hours == null ? null : new WorkingHoursJson(WeeklyHoursWire.weekly(hours)))
                .lockId(isGuest ? null : profile.lockId());
    }

    private static @Nullable List<String> nullIfEmpty(List<String> texts) {
        return texts.isEmpty() ? null : texts;
    }

    private static RulesJson rules(Rules rules) {
        LoanTerms loan = rules.loan();
        return new RulesJson(minutes(rules.step()), minutes(rules.min()), minutes(rules.max()))
                .leadMinutes(minutes(rules.lead()))
                .horizonDays(rules.horizonDays())
                .bufferBeforeMinutes(minutes(rules.bufferBefore()))
                .bufferAfterMinutes(minutes(rules.bufferAfter()))
                .noShowMinutes(minutes(rules.noShow()))
                .capacity(rules.capacity())
                .groups(rules.groups().stream().sorted().toList())
                .perWeek(rules.perWeek())
                .perResident(rules.perResident())
                .kept(groupShare(rules.groupShare()))
                .approvalHours(hours(rules.approval()))
                .overnight(rules.overnight())
                .loanDays(loan == null ? null : loan.days())
                .renewals(loan == null ? null : loan.renewals())
                .selfService(rules.selfService() ? true : null)
                .visitMetres(rules.visitMetres());
    }

    private static @Nullable KeptJson groupShare(Rules.@Nullable GroupShare groupShare) {
        return groupShare == null
                ? null
                : new KeptJson(
                        groupShare.group(),
                        groupShare.percent(),
                        Math.toIntExact(groupShare.untilBefore().toHours()));
    }

    private static @Nullable Integer hours(@Nullable Duration duration) {
        return duration == null ? null : Math.toIntExact(duration.toHours());
    }

    private static int minutes(Duration duration) {
        return Math.toIntExact(duration.toMinutes());
    }

    private static TimeWindowJson window(Span span) {
        return new TimeWindowJson(WireValues.time(span.start()), WireValues.time(span.end()));
    }

    /// Maps a unit. Only staff see who has it.
    private UnitJson unit(Resource resource, Unit unit, UnitStatus status) {
        UnitJson wire = new UnitJson(
                unit.id(),
                unit.resourceId(),
                unit.code(),
                ConditionJson.fromValue(WireValues.wireValue(unit.condition())),
                unit.retired(),
                switch (status) {
                    case UnitStatus.NotOut it -> UnitStatusJson.fromValue(WireValues.wireValue(it));
                    case UnitStatus.Out it -> it.isOverdue() ? UnitStatusJson.OVERDUE : UnitStatusJson.OUT;
                });
        if (status instanceof UnitStatus.Out out) {
            if (out.isOverdue() && resource.isLent()) {
                wire.bookableFrom(WireValues.time(settings.overdueTerms().endOfGrace(clock.instant())));
            }
            if (isStaffOf(resource.facilityId())) {
                wire.holder(new UnitHolderJson(out.bookingId(), WireValues.time(out.due()))
                        .residentName(out.residentName()));
            }
        }
        return wire;
    }

    private boolean isStaffOf(UUID facilityId) {
        return !Guests.isGuest()
                && (currentCaller.get().has(Role.OPERATOR) || Refusals.isKeeperOf(currentCaller.get(), facilityId));
    }
}
