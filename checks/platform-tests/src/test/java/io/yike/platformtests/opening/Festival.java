package io.yike.platformtests.opening;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A festival whose sponsor pays for vouchers of 5.00 off 10.00. Milk costs 3.49, and tea 1.20.
///
/// | order | goods | buyer pays | sponsor pays |
/// |---|---|---|---|
/// | online: three milks and two teas | 12.87 | 7.87 | 5.00 |
/// | at the counter: three milks | 10.47 | 5.47 | 5.00 |
/// | the teas are refunded | −2.40 | −1.46 | −0.94 |
/// | sum | 20.94 | 11.88 | 9.06 |
final class Festival {

    private static final District CITY = District.QINGLU;
    private static final String MILK = "纯牛奶";
    private static final String TEA = CITY.item();
    private static final String OFFER = "¥5.00 off ¥10.00";

    private final FirstDay day;
    private final CodeSender sms;
    private final Path screenshots;
    private final Person operator;
    private final Person clerk;
    private int screenshotCount;

    Festival(FirstDay day, CodeSender sms, Path screenshots, Person operator, Person clerk) {
        this.day = day;
        this.sms = sms;
        this.screenshots = screenshots;
        this.operator = operator;
        this.clerk = clerk;
    }

    void run(String url) {
        start();
        Person buyer = day.visit(url + "/resident/", 390);
        findFestival(buyer);
        String festivalPage = buyer.page().url();
        takeVoucher(buyer, "+8613800000021", "Mei");
        String orderId = orderAndCollect(buyer);

        Person customer = day.visit(festivalPage, 390).sees("99 left");
        takeVoucher(customer, "+8613800000022", "Jun");
        buyAtTheCounter(customer);

        refundTheTeas(orderId, buyer);
        assertAll(this::checkTheStoresStatement, this::checkTheSponsorsReport);
    }

    private void start() {
        operator.open("/city/?view=programmes")
                .follow("Festivals")
                .sees("No festivals yet")
                .follow("New festival")
                .fill("Name", "Lantern Festival")
                .fill("Address", "Lake Square");
        day.place(operator, 0.001).press("Add festival");
        operator.fill("Title", "Lantern voucher")
                .fill("Amount off", "5")
                .fill("Minimum value", "10")
                .fill("Number of coupons", "100")
                .field("Paid by")
                .selectOption("new");
        operator.fill("Name of the sponsor", "Lake Bank").press("Add all stores");
        shoot(operator.sees("costs at most ¥500.00")).press("Start campaign").sees("No coupon has been used yet");
        shoot(operator.sees("Paid by Lake Bank"));
    }

    private void findFestival(Person guest) {
        guest.standAt(CITY.lat() + 0.0003, CITY.lng());
        guest.follow("Choose address")
                .press("Use my location")
                .sees("OpenStreetMap contributors")
                .fill("Address", "20 Garden Street")
                .press("Deliver here");
        shoot(guest.sees(OFFER + " · 100 left")).follow("Lantern Festival").sees("1 Market Street");
        shoot(guest);
    }

    /// The first login creates the account, and returns to the festival's page.
    private void takeVoucher(Person guest, String phone, String name) {
        guest.press("Log in to take").fill("Phone number", phone).press("Send me a code");
        guest.logInWithCode(sms.codeFor(phone), name).press("Take: " + OFFER).sees("The coupon is yours");
    }

    /// The city has no courier, so the order is a pickup.
    private String orderAndCollect(Person buyer) {
        buyer.follow("Go to the shop").press("Pick up instead").press("Add to cart: " + MILK);
        shoot(buyer).press("Check out").sees("Add ¥6.51 for ¥5.00 off");
        buyer.press("Add one more: " + MILK)
                .press("Add one more: " + MILK)
                .follow("Back")
                .press("Add to cart: " + TEA)
                .press("Add one more: " + TEA)
                .press("Check out")
                .sees("¥12.87");
        shoot(buyer).press("Place order ¥7.87");
        buyer.page().waitForURL(url -> url.contains("/resident/order/"));

        shoot(clerk.sees(TEA)).press("Accept").press("Ready");
        clerk.fill("Collection code", buyer.code()).page().keyboard().press("Enter");
        clerk.button("Confirm hand-over").waitFor();
        shoot(clerk.sees("¥7.87")).press("Confirm hand-over");
        shoot(buyer.sees("Paid ¥7.87"));
        return buyer.page().url().replaceFirst(".*id=", "");
    }

    private void buyAtTheCounter(Person customer) {
        String code = customer.open("/resident/me/")
                .follow("Coupons")
                .follow(OFFER)
                .page()
                .locator(".code .say b")
                .innerText();
        shoot(customer);
        clerk.open("/store/#/counter")
                .follow("Member card or coupon")
                .fill("Card number or coupon code", code)
                .press("Find")
                .sees(OFFER);
        clerk.page().getByRole(AriaRole.SEARCHBOX).fill(MILK);
        clerk.pressStartingWith(MILK).sees("Add ¥6.51 for ¥5.00 off");
        clerk.page().locator(".count button").last().click();
        clerk.page().locator(".count button").last().click();
        shoot(clerk.sees("Take ¥5.47")).press("Take ¥5.47 and hand over").sees("Handed over for ¥5.47");
        customer.page().reload();
        assertThat(customer.page().locator("main .chip")).hasText("Used");
    }

    private void refundTheTeas(String orderId, Person buyer) {
        clerk.open("/store/#/history/" + orderId).press("Refund").field(TEA).check();
        shoot(clerk.sees("Refund ¥1.46")).press("Refund ¥1.46");
        clerk.press("Pay back ¥1.46").press("I have paid ¥1.46");
        shoot(buyer.sees("Refunded ¥1.46"));
        shoot(buyer.open("/resident/receipt/?order=" + orderId)
                .sees("Lantern voucher")
                .sees("6.41"));
    }

    /// The store has kept 11.88 of its customers' cash, so it is owed exactly what the sponsor pays.
    private void checkTheStoresStatement() {
        shoot(clerk.open("/store/#/sales").sees("Next payout"));
        QuietDistrict.assertStatement(
                CITY,
                clerk,
                "Sales ¥23.34",
                "Refunds -¥2.40",
                "Collected from customers -¥13.34",
                "Cash refunds ¥1.46",
                "Next payout ¥9.06");
    }

    private void checkTheSponsorsReport() throws IOException {
        String campaign = operator.page().url();
        operator.follow("The sponsor’s statement").sees("Coupons and subsidies reversed");
        shoot(operator.sees("¥10.00").sees("¥0.94").sees("¥9.06"));

        String invitation =
                operator.open(campaign).follow("The sponsor’s logins").inviteByLink();
        Person sponsor = day.visit(invitation, 1280).createLogin("Bo", "bo.bank");
        Page report = sponsor.follow("Vouchers").follow("Lantern voucher").page();
        assertThat(report.locator(".figures .cost")).hasText(new String[] {"2", "2", "0", "¥9.06"});
        assertThat(report.locator("tbody tr").first().locator("th, td"))
                .containsText(new String[] {"Corner shop", "2", "¥20.94", "¥9.06", "50%", "50%"});
        shoot(sponsor);

        List<String> export = Files.readAllLines(
                report.waitForDownload(() -> sponsor.press("Export orders")).path());
        int paid = List.of(export.getFirst().split(",", -1)).indexOf("Paid by the coupon");
        assertThat(export.subList(1, export.size()))
                .map(row -> new BigDecimal(row.split(",", -1)[paid]))
                .containsExactly(new BigDecimal("4.06"), new BigDecimal("5.00"));
    }

    private Person shoot(Person person) {
        Path file = screenshots.resolve("%02d.png".formatted(++screenshotCount));
        person.page().screenshot(new Page.ScreenshotOptions().setFullPage(true).setPath(file));
        return person;
    }
}
