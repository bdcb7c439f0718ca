package io.yike.order.coupons;

import io.yike.kit.id.Ids;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.order.coupons.domain.Campaign;
import io.yike.order.coupons.domain.Coupon;
import io.yike.order.wire.Wire;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Gives a resident one coupon of a campaign.
@Component
public class TakeCoupon {

    private final Campaigns campaigns;
    private final Coupons coupons;
    private final TransactionTemplate transactions;
    private final Ids ids;
    private final Clock clock;
    private final ZoneId zone;

    TakeCoupon(
            Campaigns campaigns,
            Coupons coupons,
            TransactionTemplate transactions,
            Ids ids,
            Clock clock,
            OrderSettings settings) {
        this.campaigns = campaigns;
        this.coupons = coupons;
        this.transactions = transactions;
        this.ids = ids;
        this.clock = clock;
        this.zone = settings.zone();
    }

    /// Returns the resident's coupon, which is new unless the resident has taken one before. Do not call it in a
    /// transaction.
    ///
    /// The first checks need no lock, so that the rush after the last coupon waits neither for the campaign nor for
    /// identity-service.
    ///
    /// @param verifiedPhone requests the resident's phone number, if the campaign needs it
    /// @throws ProblemException 404, 409 or 422 if the resident gets no coupon
    public Coupon take(UUID campaignId, UUID residentId, Supplier<Optional<String>> verifiedPhone) {
        Instant now = clock.instant();
        // The campaign is read first, so that a repeated request finds the coupon that made it run out.
        Campaign campaign = campaigns.find(campaignId, now).orElseThrow(() -> new ProblemException(Problem.notFound()));
        Optional<Coupon> taken = coupons.find(campaignId, residentId);
        if (taken.isPresent()) {
            return taken.get();
        }
        requireCouponLeft(campaign, now);
        if (campaign.terms().customersOnly() && !campaigns.hasCustomer(campaign, residentId)) {
            throw Wire.refused("customers_only", "The campaign is only for earlier customers", null);
        }
        String phone = campaign.needsPhone()
                ? verifiedPhone
                        .get()
                        .orElseThrow(() -> Wire.refused(
                                "phone_required", "A voucher requires verification by SMS or at the desk", null))
                : null;
        return Objects.requireNonNull(transactions.execute(_ -> issue(campaignId, residentId, phone)));
    }

    private Coupon issue(UUID campaignId, UUID residentId, @Nullable String phone) {
        Instant now = clock.instant();
        Campaign campaign = campaigns.lock(campaignId, now);
        Optional<Coupon> taken = coupons.find(campaignId, residentId);
        if (taken.isPresent()) {
            return taken.get();
        }
        requireCouponLeft(campaign, now);
        if (phone != null && !campaigns.addPhone(campaignId, phone)) {
            throw new ProblemException(Problem.conflict("already_taken", "This phone number has taken a voucher"));
        }
        LocalDate lastDay = campaign.lastDayIfTakenOn(LocalDate.ofInstant(now, zone));
        UUID id = ids.next();
        coupons.add(
                id,
                campaignId,
                residentId,
                now,
                lastDay.plusDays(1).atStartOfDay(zone).toInstant());
        return coupons.find(id).orElseThrow();
    }

    private void requireCouponLeft(Campaign campaign, Instant now) {
        LocalDate today = LocalDate.ofInstant(now, zone);
        Campaign.State state = campaign.stateOn(today);
        if (state != Campaign.State.RUNNING) {
            throw new ProblemException(Problem.conflict("campaign_not_running", "The campaign issues no coupons now")
                    .withDetail("The campaign's state is " + WireValues.wireValue(state)));
        }
        if (campaign.leftOn(today) == 0) {
            throw new ProblemException(Problem.conflict("none_left", "All coupons of the campaign are taken"));
        }
    }
}
