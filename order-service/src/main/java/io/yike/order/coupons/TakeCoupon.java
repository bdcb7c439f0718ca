package io.yike.order.coupons;

import io.yike.kit.id.Ids;
import io.yike.order.OrderSettings;
import io.yike.order.coupons.domain.Campaign;
import io.yike.order.coupons.domain.Coupon;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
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

    /// The resident's coupon, or the reason why there is none.
    public sealed interface Answer {
        record Taken(Coupon coupon) implements Answer {}

        record NotRunning(Campaign.State state) implements Answer {}

        enum Denied implements Answer {
            NO_SUCH_CAMPAIGN,
            NONE_LEFT,
            CUSTOMERS_ONLY,
            PHONE_REQUIRED,
            PHONE_HAS_TAKEN
        }
    }

    /// Returns the resident's coupon, which is new unless the resident has taken one before. Do not call it in a
    /// transaction.
    ///
    /// The first checks need no lock, so that the rush after the last coupon waits neither for the campaign nor for
    /// identity-service.
    ///
    /// @param verifiedPhones requests all of the resident's phone numbers, if the campaign needs one
    public Answer take(UUID campaignId, UUID residentId, Supplier<Set<String>> verifiedPhones) {
        Instant now = clock.instant();
        // The campaign is read first, so that a repeated request finds the coupon that made it run out.
        Campaign campaign = campaigns.find(campaignId, now).orElse(null);
        if (campaign == null) {
            return Answer.Denied.NO_SUCH_CAMPAIGN;
        }
        Optional<Answer> decided = findTakenOrClosed(campaign, residentId, now);
        if (decided.isPresent()) {
            return decided.get();
        }
        if (campaign.terms().customersOnly() && !campaigns.hasCustomer(campaign, residentId)) {
            return Answer.Denied.CUSTOMERS_ONLY;
        }
        Set<String> phones = campaign.needsPhone() ? verifiedPhones.get() : Set.of();
        if (campaign.needsPhone() && phones.isEmpty()) {
            return Answer.Denied.PHONE_REQUIRED;
        }
        return Objects.requireNonNull(transactions.execute(_ -> issue(campaignId, residentId, phones)));
    }

    private Answer issue(UUID campaignId, UUID residentId, Set<String> phones) {
        Instant now = clock.instant();
        Campaign campaign = campaigns.lock(campaignId, now);
        Optional<Answer> decided = findTakenOrClosed(campaign, residentId, now);
        if (decided.isPresent()) {
            return decided.get();
        }
        if (!phones.isEmpty() && !campaigns.addPhones(campaignId, phones)) {
            return Answer.Denied.PHONE_HAS_TAKEN;
        }
        LocalDate lastDay = campaign.lastDayIfTakenOn(LocalDate.ofInstant(now, zone));
        UUID id = ids.next();
        coupons.add(
                id,
                campaignId,
                residentId,
                now,
                lastDay.plusDays(1).atStartOfDay(zone).toInstant());
        return new Answer.Taken(coupons.find(id).orElseThrow());
    }

    /// Returns the resident's earlier coupon, or why the campaign issues none now. Empty if it can issue one.
    private Optional<Answer> findTakenOrClosed(Campaign campaign, UUID residentId, Instant now) {
        Optional<Coupon> taken = coupons.find(campaign.id(), residentId);
        if (taken.isPresent()) {
            return Optional.of(new Answer.Taken(taken.get()));
        }
        LocalDate today = LocalDate.ofInstant(now, zone);
        Campaign.State state = campaign.stateOn(today);
        if (state != Campaign.State.RUNNING) {
            return Optional.of(new Answer.NotRunning(state));
        }
        return campaign.leftOn(today) == 0 ? Optional.of(Answer.Denied.NONE_LEFT) : Optional.empty();
    }
}
