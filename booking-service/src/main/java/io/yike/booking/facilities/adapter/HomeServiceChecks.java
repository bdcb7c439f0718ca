package io.yike.booking.facilities.adapter;

import io.yike.booking.facilities.domain.Kind;
import io.yike.booking.facilities.domain.Pricing;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Resource.Profile;
import io.yike.booking.wire.Refusals;

/// Refuses what a service at home cannot have. Without `visitMetres`, the feature `visit` is a tag like any other.
final class HomeServiceChecks {

    private HomeServiceChecks() {}

    static void checkNew(Kind kind, Profile profile) {
        if (profile.rules().visitMetres() == null) {
            refuseHours(profile);
            return;
        }
        if (!profile.features().contains(Resource.VISIT)) {
            throw Refusals.unprocessable(
                    "rules_invalid", "visitMetres requires the feature visit", "rules.visitMetres");
        }
        Pricing pricing = profile.pricing();
        refuseIf(kind != Kind.ITEMS, "kind");
        refuseIf(profile.features().contains(Resource.STALL), "features");
        refuseIf(pricing != null && pricing.deposit().isPositive(), "pricing.deposit");
        refuseIf(profile.lockId() != null, "lockId");
        refuseIf(profile.rules().selfService(), "rules.selfService");
    }

    /// A resource stays a service at home or stays none, because its bookings have an address or have none.
    static void checkEdit(Resource previous, Profile profile) {
        if (previous.isVisit()) {
            refuseIf(!profile.features().contains(Resource.VISIT), "features");
            checkNew(previous.kind(), profile);
        } else {
            refuseIf(profile.rules().visitMetres() != null, "rules.visitMetres");
            refuseHours(profile);
        }
    }

    private static void refuseHours(Profile profile) {
        if (profile.hours() != null) {
            throw Refusals.unprocessable("hours_invalid", "Only a home service has hours of its own", "hours");
        }
    }

    private static void refuseIf(boolean isImpossible, String field) {
        if (isImpossible) {
            throw Refusals.visitNotPossible(field);
        }
    }
}
