package io.yike.payments.adapter;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static io.yike.payments.adapter.StripeTest.STORE;
import static io.yike.payments.adapter.StripeTest.error;
import static io.yike.payments.adapter.StripeTest.json;
import static io.yike.payments.adapter.TestAccounts.NOW;
import static io.yike.payments.adapter.TestAccounts.requests;
import static io.yike.payments.checkout.AccountStatus.Warning.NOT_CHECKED;
import static io.yike.payments.checkout.AccountStatus.Warning.OPERATOR_COVERS_LOSSES;
import static io.yike.payments.checkout.AccountStatus.Warning.OPERATOR_PAYS_FEES;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.junit5.WireMockExtension;
import com.stripe.model.Account;
import io.yike.payments.checkout.AccountStatus;
import io.yike.payments.checkout.CheckoutProvider;
import io.yike.payments.checkout.Way;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The check of a connected account. The SDK's model writes the responses.
class StripeAccountsTest {

    @RegisterExtension
    static final WireMockExtension STRIPE = TestAccounts.server();

    private final CheckoutProvider stripe =
            TestAccounts.provider(Way.STRIPE, TestAccounts.variables(STRIPE), "CNY", NOW);

    @Test
    void warnsOfWhatTheOperatorBears() {
        assertThat(check(account(true, "account", "stripe"))).isEqualTo(usable());
        assertThat(check(account(true, "application_express", "application")))
                .isEqualTo(usable(OPERATOR_COVERS_LOSSES));
        assertThat(check(account(true, "application", "application")))
                .isEqualTo(usable(OPERATOR_PAYS_FEES, OPERATOR_COVERS_LOSSES));
        assertThat(requests(STRIPE)).noneMatch(request -> request.containsHeader("Stripe-Account"));
    }

    @Test
    void refusesAnAccountThatCannotBePaid() {
        assertThat(check(account(false, "account", "stripe"))).isEqualTo(new AccountStatus.ChargesDisabled());
        assertThat(check(error(403, "account_invalid"))).isEqualTo(new AccountStatus.NotConnected());
    }

    @Test
    void acceptsAnAccountThatTheKeyMayNotReadButNotDuringAnOutage() {
        assertThat(check(error(403, "more_permissions_required"))).isEqualTo(usable(NOT_CHECKED));
        assertThat(check(error(429, "rate_limit"))).isInstanceOf(AccountStatus.Unknown.class);
        assertThat(check(error(500, ""))).isInstanceOf(AccountStatus.Unknown.class);
    }

    @Test
    void acceptsNoAccountWithAWrongKey() {
        assertThat(check(error(401, "api_key_expired")))
                .isEqualTo(new AccountStatus.Unknown("HTTP 401 api_key_expired"));
        assertThat(check(error(401, ""))).isInstanceOf(AccountStatus.Unknown.class);
    }

    private AccountStatus check(ResponseDefinitionBuilder response) {
        STRIPE.stubFor(get("/v1/accounts/" + STORE).willReturn(response));
        return stripe.checkAccount(STORE);
    }

    private static AccountStatus usable(AccountStatus.Warning... warnings) {
        return new AccountStatus.Usable(List.of(warnings));
    }

    private static ResponseDefinitionBuilder account(boolean takesCharges, String feePayer, String lossPayer) {
        var fees = new Account.Controller.Fees();
        fees.setPayer(feePayer);
        var losses = new Account.Controller.Losses();
        losses.setPayments(lossPayer);
        var controller = new Account.Controller();
        controller.setFees(fees);
        controller.setLosses(losses);
        var account = new Account();
        account.setId(STORE);
        account.setChargesEnabled(takesCharges);
        account.setController(controller);
        return json(account);
    }
}
