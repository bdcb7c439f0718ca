package io.yike.order.coupons.adapter;

import io.yike.contracts.common.model.PositiveAmountJson;
import io.yike.contracts.order.model.CampaignEditJson;
import io.yike.contracts.order.model.NewCampaignJson;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.Caller;
import io.yike.order.OrderSettings;
import io.yike.order.coupons.domain.Campaign;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.UUID;

/// Checks the requests that create and change a campaign.
final class CampaignForms {

    private static final int MAX_DAYS = 366;

    private CampaignForms() {}

    static Campaign campaign(UUID id, NewCampaignJson request, Caller caller, OrderSettings city, Instant now) {
        var terms = new Campaign.Terms(
                request.getPayer(),
                money(request.getAmount(), "amount", city),
                money(request.getMinimum(), "minimum", city),
                request.getFrom(),
                request.getUntil(),
                request.getValidDays(),
                Boolean.TRUE.equals(request.getCustomersOnly()),
                request.getFestivalId());
        var settings = new Campaign.Settings(
                Stripped.text(request.getTitle(), "title"),
                Stripped.optional(request.getSecondTitle()),
                request.getQuantity(),
                request.getStoreIds().stream().distinct().toList(),
                request.getUsesPerStore(),
                false);
        Campaign campaign = new Campaign(id, terms, settings, 0, 1, now);
        checkPayer(campaign, caller);
        checkAmounts(terms, city);
        checkDays(terms, LocalDate.ofInstant(now, city.zone()));
        return campaign;
    }

    static Campaign.Settings settings(CampaignEditJson request, Campaign before) {
        var settings = new Campaign.Settings(
                Stripped.text(request.getTitle(), "title"),
                Stripped.edited(request.getSecondTitle(), before.settings().secondTitle()),
                request.getQuantity(),
                request.getStoreIds().stream().distinct().toList(),
                request.getUsesPerStore(),
                request.getPaused());
        if (before.payingStoreId() != null
                && !settings.storeIds().equals(before.settings().storeIds())) {
            throw oneStoreOnly();
        }
        if (settings.quantity() < before.issued()) {
            String code = "quantity_below_taken";
            throw new ProblemException(Problem.unprocessable(
                            code, "Residents have taken more coupons", new FieldProblem("quantity", code, null))
                    .withDetail("The quantity must be at least " + before.issued()));
        }
        return settings;
    }

    private static void checkPayer(Campaign campaign, Caller caller) {
        boolean isPaidByStore = campaign.payingStoreId() != null;
        if (isPaidByStore && campaign.settings().storeIds().size() > 1) {
            throw oneStoreOnly();
        }
        if (!CampaignAccess.isOrganiser(caller, campaign)) {
            throw isPaidByStore
                    ? Wire.refused("store_unknown", "No such store", "storeIds")
                    : Wire.refused("payer_not_possible", "Only an operator can create vouchers", "payer");
        }
    }

    private static void checkAmounts(Campaign.Terms terms, OrderSettings city) {
        if (terms.minimum().amount() > city.basket().largestTotal()) {
            throw Wire.refused("amount_too_large", "The minimum is above the largest possible order", "minimum");
        }
        if (terms.amount().times(2).isGreaterThan(terms.minimum())) {
            throw Wire.refused("amount_too_large", "The amount must be at most half of the minimum", "amount");
        }
    }

    private static void checkDays(Campaign.Terms terms, LocalDate today) {
        if (terms.until().isBefore(terms.from()) || terms.until().isBefore(today)) {
            throw Wire.refused("range_not_possible", "The last day is before the first, or has passed", "until");
        }
        if (ChronoUnit.DAYS.between(today, terms.from()) > MAX_DAYS) {
            throw Wire.refused("range_not_possible", "A campaign must start within 366 days", "from");
        }
        if (ChronoUnit.DAYS.between(terms.from(), terms.until()) > MAX_DAYS) {
            throw Wire.refused("range_not_possible", "A campaign must end within 366 days of its start", "until");
        }
    }

    private static Money money(PositiveAmountJson amount, String field, OrderSettings city) {
        if (!amount.getCurrency().equals(city.currency())) {
            throw Wire.refused("currency_mismatch", "The city uses another currency", field + ".currency");
        }
        return new Money(amount.getAmount(), amount.getCurrency());
    }

    private static ProblemException oneStoreOnly() {
        return Wire.refused("one_store_only", "A store's own coupon is valid only at that store", "storeIds");
    }
}
