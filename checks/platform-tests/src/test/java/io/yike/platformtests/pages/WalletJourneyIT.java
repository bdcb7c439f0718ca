package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.platformtests.pages.ShoppingJourneyIT.button;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import io.yike.pages.Browsers;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A resident signs up by SMS, and pays at the simulated wallets.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class WalletJourneyIT {

    @ParameterizedTest
    @ValueSource(strings = {"WeChat Pay", "Alipay"})
    void paysAtTheCashierCancelsAndGetsARefund(String wallet, RunningDemo demo) {
        // With a visitor as its clerk, the shop does not accept the order before it is cancelled.
        demo.visit("clerk?alone", 1024, "en-GB").close();
        var phone = demo.visit("resident", 390, "en-GB");
        phone.addInitScript("Object.defineProperty(navigator, 'userAgent', { value: 'Android Mobile' })");
        phone.reload();
        OneOrderIT.fillBasket(phone);
        button(phone, "Payment method").click();
        phone.locator("dialog").getByText(wallet).click();
        button(phone, "Place order").click();

        assertThat(phone.locator("main")).containsText("DEMO");
        assertThat(phone.locator("h1")).containsText(wallet);
        assertThat(Browsers.obstacles(phone)).isEmpty();
        button(phone, "Pay now").click();
        String order = "/v1/orders/" + ShoppingJourneyIT.placedOrder(phone);
        Api.cancelOrder(phone, order);

        phone.waitForCondition(() -> Api.get(phone, order + "/checkouts")
                .at("/items/0/refunds/0/state")
                .asString("")
                .equals("done"));
        phone.reload();
        assertThat(phone.locator("main")).containsText("was refunded");
        assertThat(demo.browserErrors()).isEmpty();
    }

    @Test
    void signsUpWithTheCodeFromTheInbox(RunningDemo demo) throws IOException {
        Page phone = demo.signUpResident();

        assertThat(ShoppingJourneyIT.shopTile(phone)).isVisible();
        assertThat(demo.browserErrors()).isEmpty();
    }
}
