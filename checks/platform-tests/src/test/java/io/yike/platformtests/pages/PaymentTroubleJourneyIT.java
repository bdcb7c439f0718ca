package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.platformtests.pages.ShoppingJourneyIT.button;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A resident pays while the simulated provider refuses, fails or hangs. The card's token selects what it does.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class PaymentTroubleJourneyIT {

    @Test
    void saysThatARefusedPaymentTookNothing(RunningDemo demo) {
        Page phone = payWith("tok_declined", demo);

        assertThat(phone.locator("main")).containsText("The payment did not go through.");
        assertThat(phone.locator("main")).not().containsText("Paid");
        assertThat(ShoppingJourneyIT.link(phone, "Order again")).isVisible();
    }

    @Test
    void saysNothingIsPaidWhileTheProviderHangs(RunningDemo demo) {
        Page phone = payWith("tok_slow", demo);

        assertThat(phone.locator("main")).containsText("Confirming payment");
        assertThat(phone.locator(".bill")).isVisible();
        assertThat(phone.locator("main").innerText())
                .contains("Confirming payment")
                .doesNotContain("Paid online");
        confirmsAndCancels(phone);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tok_flaky", "tok_lost"})
    void goesOnOnceTheProviderHasRecovered(String token, RunningDemo demo) {
        confirmsAndCancels(payWith(token, demo));
    }

    private static void confirmsAndCancels(Page phone) {
        String order = "/v1/orders/" + ShoppingJourneyIT.placedOrder(phone);
        assertThat(phone.locator("main")).containsText("Paid online");
        assertThat(Api.get(phone, order).at("/payment/status").asString()).isEqualTo("authorised");
        Api.cancelOrder(phone, order);
    }

    private static Page payWith(String token, RunningDemo demo) {
        // With a visitor as its clerk, the shop does not finish the order before it is cancelled.
        demo.visit("clerk?alone", 1024, "en-GB").close();
        Page phone = demo.visit("resident", 390, "en-GB");
        phone.route("**/v1/orders", route -> {
            String body = route.request().postData();
            route.resume(body == null ? null : new Route.ResumeOptions().setPostData(body.replace("tok_ok", token)));
        });
        OneOrderIT.fillBasket(phone);
        button(phone, "Payment method").click();
        phone.locator("dialog").getByText("Demo card").click();
        button(phone, "Place order").click();
        ShoppingJourneyIT.placedOrder(phone);
        return phone;
    }
}
