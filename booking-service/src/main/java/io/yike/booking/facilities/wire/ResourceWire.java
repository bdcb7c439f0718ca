package io.yike.booking.facilities.wire;

import io.yike.booking.facilities.domain.LoanTerms;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Resource.Profile;
import io.yike.booking.facilities.domain.Rules;
import io.yike.booking.facilities.domain.Unit;
import io.yike.contracts.booking.model.ConditionJson;
import io.yike.contracts.booking.model.KeptJson;
import io.yike.contracts.booking.model.ResourceJson;
import io.yike.contracts.booking.model.ResourceKindJson;
import io.yike.contracts.booking.model.RulesJson;
import io.yike.contracts.booking.model.UnitJson;
import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Maps resources to their API type.
public final class ResourceWire {

    private ResourceWire() {}

    /// Maps a resource. A guest gets neither the lock's id, nor references into the object store, nor a group's share.
    public static ResourceJson resource(Resource resource) {
        Profile profile = resource.profile();
        boolean isGuest = Guests.isGuest();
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
                        resource.units().stream().map(ResourceWire::unit).toList(),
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

    private static UnitJson unit(Unit unit) {
        return new UnitJson(
                unit.id(),
                unit.resourceId(),
                unit.code(),
                ConditionJson.fromValue(WireValues.wireValue(unit.condition())),
                unit.retired());
    }
}
