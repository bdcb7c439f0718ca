package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeStore.money;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.TextPosition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the store's page sends to a receipt printer, read from Chromium's PDF.
class TicketPageTest extends PageTest {

    private static final double MM_PER_POINT = 25.4 / 72;

    @ParameterizedTest
    @CsvSource({"58, 48", "80, 72"})
    void printsOnceOnAcceptingWithinThePrintersWidth(int paper, int printable) throws IOException {
        Page page = open("#/settings");
        page.getByText(paper + " mm").click();
        page.getByText("Print when an order is accepted").click();
        page.evaluate("location.hash = '#/'");
        String offer = offerWithOrder();

        press(page, "Accept");

        assertThat(printed(page, paper, printable))
                .contains("#12", "Deliver by", "Milk", "Soy milk", "Replaces Milk", "Out of stock")
                .contains("Delivery fee", "Cash due: ¥26.30", "No onions", "phone ending 0026", "Acme Ltd", "481 936")
                .doesNotContain("13800000026", "Lin Xia", "Packing", "Their dairy");
        press(page, "Ready");
        assertThat(page.getByText("Waiting for pickup · 1")).isVisible();
        assertThat(page.evaluate("prints")).isEqualTo(1);
        assertThat(platform.store.find(offer)).containsEntry("state", "ready");
    }

    @Test
    void printsOnlyOnRequestByDefault() throws IOException {
        Page page = open("#/");
        offerWithOrder();
        press(page, "Accept");
        assertThat(page.locator(".digits")).hasText("481 936");
        assertThat(page.evaluate("prints")).isEqualTo(0);

        press(page, "More");
        press(page, "Print ticket");

        assertThat(printed(page, 58, 48)).contains("#12");
    }

    @Test
    void printsTheCountersSlipWithTheCustomersCode() throws IOException {
        platform.stubs.put(
                "POST /v1/quotes", _ -> Map.of("quoteId", "q", "serviceable", true, "goodsTotal", money(880)));
        platform.stubs.put("POST /v1/orders", _ -> Map.of("orderId", "o1"));
        platform.stubs.put("GET /v1/orders/o1/pickup-code", _ -> Map.of("code", "123456"));
        Page page = open("#/counter");
        page.getByText("Pickup", new Page.GetByTextOptions().setExact(true)).click();
        page.getByRole(AriaRole.SEARCHBOX).fill("吐司");
        page.locator("button.named").first().click();
        page.locator("button.go.big:enabled").click();

        press(page, "Print ticket");

        assertThat(printed(page, 58, 48))
                .contains("Collection code", "123 456", "¥8.80")
                .doesNotContain("Next order");
    }

    private Page open(String view) {
        Page page = browsers.open(platform.uri() + "/store/" + view, 1024, "en-GB");
        page.locator("main").waitFor();
        page.evaluate("() => { window.prints = 0; window.print = () => { prints += 1; }; }");
        return page;
    }

    /// One of two bottles of milk is replaced, and the eggs are missing.
    private String offerWithOrder() {
        String offer = platform.store.offer(A_MINUTE);
        Map<String, Object> milk = part("milk", "Their dairy", 2, 1250);
        milk.put("line", 1);
        milk.put("filled", part("milk", "Their dairy", 1, 1250));
        milk.put("substitute", part("soy", "Soy milk", 1, 980));
        Map<String, Object> eggs = part("eggs", "Free-range-eggs-with-a-name-that-is-far-too-long", 1, 1380);
        eggs.put("line", 2);
        platform.store
                .find(offer)
                .put(
                        "lines",
                        List.of(
                                FakeStore.line(1, "own-1", "Milk", 2, "allowed", 1250),
                                FakeStore.line(2, "eggs", String.valueOf(eggs.get("name")), 1, "allowed", 1380)));
        eggs.put("filled", part("eggs", "Eggs", 0, 1380));
        Map<String, Object> order = Map.of(
                "state", "accepted",
                "placedAt", "2026-12-25T07:24:00Z",
                "lines", List.of(milk, eggs),
                "deliveryFee", money(400),
                "total", money(2630),
                "payment", Map.of("method", "cash", "status", "due"),
                "recipient", Map.of("name", "Lin Xia", "phone", "+8613800000026", "note", "No onions"),
                "destination", Map.of("address", "3 Garden Street"));
        String path = "GET /v1/orders/" + platform.store.find(offer).get("orderId");
        platform.stubs.put(path, _ -> order);
        platform.stubs.put(path + "/invoice", _ -> Map.of("title", "Acme Ltd"));
        return offer;
    }

    private static Map<String, Object> part(String sku, String name, int quantity, int fen) {
        return new HashMap<>(Map.of("sku", sku, "name", name, "quantity", quantity, "unitPrice", money(fen)));
    }

    /// Checks that there is one page of the paper's width with all text in its printable part, and returns the text.
    private static String printed(Page page, int paper, int printable) throws IOException {
        page.waitForCondition(() -> (boolean) page.evaluate("prints > 0"));
        List<TextPosition> letters = new ArrayList<>();
        PDFTextStripper reader = new PDFTextStripper() {
            @Override
            protected void processTextPosition(TextPosition letter) {
                letters.add(letter);
                super.processTextPosition(letter);
            }
        };
        try (PDDocument pdf = Loader.loadPDF(page.pdf(new Page.PdfOptions().setPreferCSSPageSize(true)))) {
            String text = reader.getText(pdf).replaceAll("\\s+", " ");
            double margin = (paper - printable) / 2.0;
            assertThat(pdf.getNumberOfPages()).isEqualTo(1);
            assertThat(pdf.getPage(0).getMediaBox().getWidth() * MM_PER_POINT).isCloseTo(paper, within(0.5));
            assertThat(letters).allSatisfy(letter -> {
                assertThat(letter.getX() * MM_PER_POINT).isGreaterThan(margin - 0.5);
                assertThat((letter.getX() + letter.getWidth()) * MM_PER_POINT).isLessThan(paper - margin + 0.5);
            });
            return text;
        }
    }
}
