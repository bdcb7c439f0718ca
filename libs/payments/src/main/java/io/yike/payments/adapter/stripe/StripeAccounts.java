package io.yike.payments.adapter.stripe;

import io.yike.payments.adapter.Json;
import io.yike.payments.adapter.Texts;
import io.yike.payments.adapter.UnusableResponse;
import io.yike.payments.adapter.stripe.StripeApi.Result;
import io.yike.payments.checkout.AccountStatus;
import io.yike.payments.checkout.AccountStatus.Warning;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// Reads whether a connected account takes charges, and who pays its fees and covers its losses.
final class StripeAccounts {

    /// Stripe's name for the platform, which is the operator.
    private static final String PLATFORM = "application";

    private StripeAccounts() {}

    static AccountStatus check(String id, StripeApi api) {
        try {
            Result result = api.get("/v1/accounts/" + Texts.encode(id), null);
            // After a 401 the key itself is wrong, so the account is unknown.
            if (!result.response().declines(result.error())) {
                return status(id, result.success());
            }
            // A restricted key can take payments without the permission to read accounts.
            return result.error().matches("account_invalid|resource_missing")
                    ? new AccountStatus.NotConnected()
                    : new AccountStatus.Usable(List.of(Warning.NOT_CHECKED));
        } catch (UnusableResponse e) {
            return new AccountStatus.Unknown(e.reason());
        }
    }

    private static AccountStatus status(String id, JsonNode account) throws UnusableResponse {
        Json.requireEqual(account, "/id", id);
        if (!account.path("charges_enabled").asBoolean(false)) {
            return new AccountStatus.ChargesDisabled();
        }
        var warnings = new ArrayList<Warning>();
        // With application_express and application_custom, the account pays the fees of its payments itself.
        if (Json.text(account, "/controller/fees/payer").equals(PLATFORM)) {
            warnings.add(Warning.OPERATOR_PAYS_FEES);
        }
        if (Json.text(account, "/controller/losses/payments").equals(PLATFORM)) {
            warnings.add(Warning.OPERATOR_COVERS_LOSSES);
        }
        return new AccountStatus.Usable(List.copyOf(warnings));
    }
}
