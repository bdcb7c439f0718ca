package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A store's licences, services and delivery area, on its own page and in the operator's register.
class StoreTermsPageTest extends PageTest {

    private static final String STORE = "/v1/stores/" + FakeStore.ID;
    private static final String RECORD = "?view=stores&id=" + FakeStore.ID;
    private static final Map<String, Object> POINT = Map.of("lat", 41.152, "lng", -8.612);
    private static final Map<String, Object> MEDICINE = Map.of("licence", "medicine", "number", "M-7");

    private final Map<String, Object> store = new ConcurrentHashMap<>();
    private final BlockingQueue<Map<String, Object>> sent = new LinkedBlockingQueue<>();

    @BeforeEach
    void aStoreInPorto() {
        platform.city.set(FakeCity.PORTO);
        store.putAll(platform.store.profile());
        store.putAll(Map.of(
                "name",
                "Mercearia Bolhão",
                "address",
                "Rua Formosa 1",
                "point",
                POINT,
                "licences",
                List.of(),
                "confirmed",
                true));
        platform.stubs.put("GET " + STORE, _ -> store);
        accept("PUT " + STORE, edit -> edit.forEach((name, value) -> store.compute(name, (_, _) -> value)));
        for (String list :
                List.of("stores", "organisations", "memberships", "invitations", "couriers", "recycling-points")) {
            platform.stubs.put("GET /v1/" + list, _ -> Map.of("items", List.of()));
        }
    }

    @Test
    void aStoreTurnsOnAutomaticAcceptanceAndItsOwnDelivery() throws InterruptedException {
        Page page = shop("#/handling");

        page.getByText("Accept orders automatically").click();
        page.getByLabel("Who delivers").selectOption("always");
        press(page, "Save order handling");

        assertThat(nextRequest()).containsEntry("autoAccept", true).containsEntry("ownDelivery", "always");
        assertAccessible(page);
    }

    @Test
    void aStoreSubmitsALicenceAndSeesThatItWaits() throws InterruptedException {
        accept("PUT " + STORE + "/licence-proposal", body -> propose(body.getOrDefault("licences", List.of())));
        Page page = shop("#/store");

        press(page, "Add a licence");
        page.getByLabel("Kind of licence").selectOption("alcohol");
        page.getByLabel("Licence number").fill("A-1");
        page.getByLabel("Valid until").fill("2099-12-31");
        press(page, "Send for confirmation");

        assertThat(page.getByRole(AriaRole.LISTITEM)).containsText("Alcohol Waiting for confirmation");
        assertThat(nextRequest())
                .containsEntry(
                        "licences", List.of(Map.of("licence", "alcohol", "number", "A-1", "validUntil", "2099-12-31")));
        assertAccessible(page);

        press(page, "Withdraw: Alcohol");
        assertThat(nextRequest()).containsEntry("licences", List.of());
    }

    @Test
    void aStoreDrawsItsAreaAndKeepsTheHoursOfAService() throws InterruptedException {
        Map<String, Object> breakfast = Map.of("capability", "breakfast", "hours", Map.of("weekly", List.of()));
        store.put("capabilities", List.of(breakfast));
        Page page = shop("#/store");

        page.getByLabel("Parcel pickup").check();
        page.getByLabel("Parcel sending").check();
        screenshot(page, "store-services");
        press(page, "Save the services");
        assertThat(nextRequest())
                .containsEntry("capabilities", List.of(breakfast, Map.of("capability", "parcels")))
                .containsEntry("sendsParcels", true);

        page.getByText("Draw on the map").click();
        int corners = 0;
        for (int[] corner : new int[][] {{60, 40}, {240, 40}, {150, 190}}) {
            page.getByRole(AriaRole.APPLICATION).click(new Locator.ClickOptions().setPosition(corner[0], corner[1]));
            corners++;
            assertThat(page.getByText(". " + corners + " corner")).isVisible();
        }
        assertAccessible(page);
        press(page, "Save the area");

        assertThat(String.valueOf(nextRequest().get("reach")))
                .matches("\\{polygon=\\[(\\{lat=41\\.1\\d*, lng=-8\\.[56]\\d*, datum=wgs84}(, )?){3}]}");
    }

    @Test
    void anOwnerSeesThatTheStoreWaitsAndWhyAnItemIsNotOnSale() {
        store.put("confirmed", false);
        propose(List.of());
        Map<String, Object> ibuprofen = new HashMap<>(item(Map.of("amount", 350, "currency", "EUR")));
        ibuprofen.putAll(Map.of("categoryLicence", "medicine", "missingLicences", List.of("medicine")));
        platform.stubs.put("GET " + STORE + "/items", _ -> Map.of("items", List.of(ibuprofen)));

        Page page = shop("#/stock");

        assertThat(page.getByText("This store is awaiting approval")).isVisible();
        assertThat(page.locator("button.named")).containsText("Not on sale. Licence missing: Medicine");
        assertAccessible(page);
    }

    @Test
    void anOwnerSeesWhyAnItemWasMarkedAndCorrectsIt() throws InterruptedException {
        Map<String, Object> plain = item(Map.of("amount", 350, "currency", "EUR"));
        Map<String, Object> marked = new HashMap<>(plain);
        marked.putAll(Map.of(
                "licence", "tobacco", "licenceEvidence", "barcode_maker", "missingLicences", List.of("tobacco")));
        var stored = new AtomicReference<>(marked);
        platform.stubs.put("GET " + STORE + "/items", _ -> Map.of("items", List.of(stored.get())));
        platform.stubs.put("GET " + STORE + "/items/ibu", _ -> stored.get());
        platform.stubs.put("POST " + STORE + "/items/ibu/updates", body -> {
            sent.add(body);
            stored.set(plain);
            return plain;
        });
        Page page = shop("#/stock");
        page.setViewportSize(390, 844);

        assertThat(page.locator("button.named"))
                .containsText("Marked automatically: Tobacco (judged by the maker in its barcode)");
        screenshot(page, "marked-item");
        page.locator("button.named").click();
        assertThat(page.getByLabel("Licence needed")).hasValue("tobacco");
        assertAccessible(page);
        screenshot(page, "marked-item-form");
        press(page, "It is not alcohol, tobacco or medicine");

        assertThat(page.locator("button.named")).not().containsText("Tobacco");
        assertThat(nextRequest()).containsExactly(Map.entry("remove", List.of("licence")));
    }

    @ParameterizedTest
    @CsvSource({"EUR, '3,50', 350", "JPY, 350, 350", "KWD, 0.350, 350"})
    void theFirstItemIsPricedInTheCitysCurrency(String currency, String typed, int amount) throws InterruptedException {
        Map<String, String> city = new HashMap<>(FakeCity.PORTO);
        city.put("currency", currency);
        platform.city.set(city);
        Map<String, Object> price = Map.of("amount", amount, "currency", currency);
        platform.stubs.put("GET " + STORE + "/items", _ -> Map.of("items", List.of()));
        platform.stubs.put("PUT " + STORE + "/items/ibu", body -> {
            sent.add(body);
            return item(price);
        });
        Page page = shop("#/stock");

        page.locator(".file-menu summary").click();
        press(page, "Add an item");
        page.getByLabel("Barcode").fill("ibu");
        page.getByLabel("Quantity in stock").fill("9");
        page.getByRole(AriaRole.DIALOG).getByLabel("Name").fill("Ibuprofeno");
        page.getByLabel("Licence needed").selectOption("medicine");
        page.locator("[name=price]").fill("cheap");
        press(page, "Save");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("Price: ");
        page.locator("[name=price]").fill(typed);
        press(page, "Save");

        assertThat(nextRequest()).containsEntry("price", price).containsEntry("licence", "medicine");
    }

    @Test
    void anOperatorAddsTheFirstStoreOfAWesternCity() throws InterruptedException {
        accept("POST /v1/stores", store::putAll);
        Page page = operator("?view=stores");
        assertThat(page.getByText("Nothing here yet")).isVisible();

        page.getByText("New store").click();
        page.getByLabel("Name").fill("Mercearia");
        page.getByLabel("Address", new Page.GetByLabelOptions().setExact(true)).fill("Rua Formosa 1");
        page.getByLabel("Latitude").fill("41.152");
        page.getByLabel("Longitude").click();
        page.getByLabel("Longitude").pressSequentially("-8.612");
        page.getByLabel("Opens daily at").fill("07:30");
        page.getByLabel("Phone").fill("12");
        press(page, "Add it");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("Phone: ");
        page.getByLabel("Phone").fill("912 345 678");
        press(page, "Add it");

        Map<String, Object> created = nextRequest();
        assertThat(created)
                .containsEntry("point", POINT)
                .containsEntry("phone", "+351912345678")
                .containsEntry("timeZone", "Europe/Lisbon");
        assertThat(String.valueOf(created.get("hours"))).contains("opens=07:30");
        assertThat(page.getByText("Add a licence")).isVisible();
        assertAccessible(page);
    }

    @Test
    void anOperatorsEditChangesNothingElse() throws InterruptedException {
        store.putAll(Map.of(
                "chainId", "unlisted", "preparationSeconds", 90, "licences", List.of(MEDICINE), "safetyStock", 2));
        Map<String, Object> expected = new HashMap<>(store);
        expected.put("name", "Renamed");
        Page page = operator(RECORD);

        page.locator(".record-head").getByText("Edit").click();
        assertThat(page.getByLabel("Latitude")).isVisible();
        page.getByLabel("Name").fill("Renamed");
        press(page, "Save");

        nextRequest();
        assertThat(store).isEqualTo(expected);
    }

    @Test
    void anOperatorsCorrectionNeverRecordsANewOwner() throws InterruptedException {
        store.putAll(Map.of("legalName", "Primeira Lda", "registrationNumber", "111", "licences", List.of(MEDICINE)));
        Page page = operator(RECORD);

        page.locator("[aria-labelledby=seller] button").click();
        page.locator("dialog [name=legalName]").fill("Segunda Lda");
        page.locator("dialog [name=registrationNumber]").fill("222");
        page.locator("dialog button.go").click();
        assertThat(page.locator("dialog")).containsText("For another company, choose New owner");
        screenshot(page, "seller-another-company");
        page.locator("dialog [name=registrationNumber]").fill("111");
        page.locator("dialog button.go").click();

        assertThat(nextRequest())
                .containsEntry("legalName", "Segunda Lda")
                .containsEntry("licences", List.of(MEDICINE));
    }

    @Test
    void anOperatorFindsAndConfirmsAWaitingLicence() throws InterruptedException {
        propose(List.of(MEDICINE));
        var listed = Map.of("id", FakeStore.ID, "name", "Mercearia Bolhão", "confirmed", true, "waiting", true);
        platform.stubs.put("GET /v1/stores", _ -> Map.of("items", List.of(listed)));
        accept("POST " + STORE + "/review", _ -> {
            store.remove("proposed");
            store.put("licences", List.of(MEDICINE));
        });
        Page page = operator("?view=stores");

        assertThat(page.locator("tbody tr")).containsText("Waiting for confirmation");
        page.getByText("Mercearia Bolhão").click();
        assertThat(page.getByRole(AriaRole.REGION).first()).containsText("M-7");
        assertThat(page.getByText("Add a licence")).isDisabled();
        assertAccessible(page);
        press(page, "Confirm");

        assertThat(nextRequest()).containsEntry("decision", "confirm");
        assertThat(page.getByRole(AriaRole.LISTITEM)).hasCount(1);
        assertThat(page.getByRole(AriaRole.LISTITEM)).containsText("Medicine Confirmed");
    }

    @Test
    void aStoreSetsAnAgeLimitForOneOfItsCategories() throws InterruptedException {
        platform.stubs.put(
                "GET " + STORE + "/categories",
                _ -> Map.of("items", List.of(Map.of("name", "Facas"), Map.of("name", "Pão", "ageRestricted", false))));
        platform.stubs.put("PUT " + STORE + "/categories", body -> {
            sent.add(body);
            return body;
        });
        Page page = shop("#/store");

        press(page, "Edit categories");
        page.getByLabel("Restriction of Facas").selectOption("age");
        press(page, "Save");

        assertThat(statedItems(nextRequest(), "items")).containsExactly(Map.of("name", "Facas", "ageRestricted", true));
    }

    @Test
    void anOperatorTrustsAChain() {
        Map<String, Object> trust = new ConcurrentHashMap<>(Map.of("trusted", false));
        platform.stubs.put(
                "GET /v1/organisations/7",
                _ -> Map.of("id", "7", "kind", "chain", "name", "Pingo", "party", "chain:7"));
        platform.stubs.put("GET /v1/trusted-chains/7", _ -> trust);
        platform.stubs.put("PUT /v1/trusted-chains/7", body -> {
            trust.putAll(body);
            return trust;
        });
        Page page = operator("?view=platforms&id=7");

        press(page, "Trust this chain");

        assertThat(page.getByText("Stop trusting this chain")).isVisible();
        assertThat(trust).containsEntry("trusted", true);
    }

    @Test
    void anOperatorAddsARestrictedCategory() throws InterruptedException {
        platform.stubs.put(
                "GET /v1/restricted-categories",
                _ -> Map.of(
                        "groups",
                        List.of(Map.of("licence", "alcohol", "categories", List.of("*wine"))),
                        "exceptions",
                        List.of("料酒")));
        platform.stubs.put("PUT /v1/restricted-categories", body -> {
            sent.add(body);
            return body;
        });
        Page page = operator("?view=categories");

        assertThat(page.locator("[name=alcohol]")).hasValue("*wine");
        page.locator("[name=alcohol]").fill("*wine\n\n ginjinha ");
        page.getByText("Alcohol licence").click();
        page.getByLabel("Age limit only").fill("facas");
        screenshot(page, "restricted-categories", true);
        assertAccessible(page);
        press(page, "Save");

        Map<String, Object> list = nextRequest();
        assertThat(list)
                .containsEntry("exceptions", List.of("料酒"))
                .containsEntry(
                        "cityRules", Map.of("waivedLicences", List.of("alcohol"), "ageRestricted", List.of("facas")));
        assertThat(String.valueOf(list.get("groups"))).contains("{licence=alcohol, categories=[*wine, ginjinha]}");
    }

    @Test
    void anOperatorSeesWhatAStoreOwesAsABalanceDue() {
        new FakeRecycling(platform)
                .stub("GET /v1/accounts/store:" + FakeStore.ID, "{'payable': {'amount': -906, 'currency': 'EUR'}}");

        Page page = operator(RECORD);

        assertThat(page.locator("main a", new Page.LocatorOptions().setHasText("Balance due")))
                .containsText(Pattern.compile("Balance due\\s*€9\\.06"));
    }

    @Test
    void anOperatorSeesWhatIsOpenAndSuspendsAStore() throws InterruptedException {
        stubOpenItems();
        platform.stubs.put("PUT " + STORE + "/standing", body -> {
            sent.add(body);
            suspend();
            return store.get("availability");
        });
        platform.stubs.put("POST /v1/orders/o1/cancel", body -> {
            sent.add(body);
            return Map.of();
        });
        Page page = operator(RECORD);

        press(page, "Suspend");
        Locator dialog = page.getByRole(AriaRole.DIALOG);
        assertThat(dialog.locator("li b")).hasText(new String[] {"3", "1", "1", "1", "1", "€12.50", "1"});
        assertThat(dialog).containsText("Open refund requests");
        dialog.getByLabel("Reason").fill("Mice");
        dialog.getByText("Cancel the accepted orders").click();
        screenshot(page, "store-suspend");
        dialog.locator("form button").click();

        assertThat(nextRequest()).isEqualTo(Map.of("standing", "suspended", "reason", "Mice"));
        assertThat(nextRequest()).isEqualTo(Map.of("reason", "store_closed", "fault", "store"));
        assertThat(page.locator(".record-head")).containsText("Suspended");
        assertThat(page.getByText("Reinstate")).isVisible();
        assertThat(platform.requests).anyMatch(request -> request.contains("/standing?cancelsAtMost=2"));
        assertThat(platform.requests).noneMatch(request -> request.contains("/o2/cancel"));
    }

    @Test
    void anOperatorRecordsANewOwnerWithoutTheFormerLicencesAndLogins() throws InterruptedException {
        stubOpenItems();
        store.put("licences", List.of(MEDICINE));
        platform.stubs.put("DELETE /v1/memberships/m1", _ -> Map.of());
        Page page = operator(RECORD);

        press(page, "New owner");
        page.locator("dialog [name=legalName]").fill("Segunda Lda");
        screenshot(page, "store-new-owner");
        press(page, "Record the new owner");

        assertThat(nextRequest())
                .containsEntry("legalName", "Segunda Lda")
                .containsEntry("phone", "")
                .containsEntry("registrationNumber", "")
                .containsEntry("licences", List.of());
        assertThat(platform.requests).anyMatch(request -> request.contains("/memberships/m1"));
    }

    @Test
    void aSuspendedStoreReadsWhyAndCannotReopen() {
        suspend();
        platform.stubs.put("GET " + STORE + "/availability", _ -> store.get("availability"));

        Page page = shop("#/state");

        assertThat(page.locator("main")).containsText("Suspended Mice Only the operator can reopen the store.");
        assertThat(page.locator("main button")).hasCount(0);
    }

    @Test
    void anOperatorAddsPicturesOfTheLicencesAndAValidCreditCode() throws InterruptedException {
        platform.city.set(Map.of("name", "清华园"));
        platform.stubs.put("POST /v1/photos", _ -> Map.of("photoId", "p1"));
        platform.stubs.put(
                "GET /v1/photos/p1",
                _ -> Map.of("link", platform.uri() + "/icon.svg", "linkExpiresAt", "2099-01-01T00:00:00Z"));
        var picture =
                new FilePayload("licence.png", "image/png", Base64.getDecoder().decode(CourierPageTest.PIXEL_PNG));
        Page page = operator(RECORD);

        page.locator("[aria-labelledby=seller] button").click();
        page.getByLabel("Add a picture").setInputFiles(picture);
        assertThat(page.locator("dialog img")).isVisible();
        page.locator("dialog [name=registrationNumber]").fill("91110108");
        page.locator("dialog button.go").click();
        assertThat(page.locator("dialog .wrong")).containsText("cannot exist");
        screenshot(page, "duties-seller-form");
        page.locator("dialog [name=registrationNumber]").fill("９1350100 m000100y43");
        page.locator("dialog button.go").click();
        assertThat(nextRequest())
                .containsEntry("registrationNumber", "91350100M000100Y43")
                .containsEntry("registrationPhotoId", "p1");

        press(page, "Add a licence");
        page.getByLabel("Licence number").fill("JY1");
        page.getByLabel("Add a picture").setInputFiles(picture);
        assertThat(page.locator("dialog img")).isVisible();
        page.locator("dialog button.go").click();
        assertThat(statedItems(nextRequest(), "licences"))
                .containsExactly(Map.of("licence", "food", "number", "JY1", "photoId", "p1"));
        assertThat(page.locator(".card .photos a img")).hasCount(2);
        screenshot(page, "duties-store", true);
    }

    private static List<Map<String, Object>> statedItems(Map<String, Object> request, String list) {
        return ((List<?>) Objects.requireNonNull(request.get(list)))
                .stream().map(PageTest::stated).toList();
    }

    private void suspend() {
        store.put("availability", Map.of("state", "closed", "standing", "suspended", "standingReason", "Mice"));
    }

    private void stubOpenItems() {
        var api = new FakeRecycling(platform);
        api.stub("GET /v1/orders", """
                {'items': [{'orderId': 'o1', 'state': 'accepted'}, {'orderId': 'o3', 'state': 'offered'},
                 {'orderId': 'o2', 'state': 'ready', 'delivery': {'state': 'picked_up'}}]}""");
        api.stub("GET " + STORE + "/coming-orders", """
                {'items': [{'orderId': 'o4'}, {'orderId': 'o6', 'roundId': 'r1'}, {'orderId': 'o1', 'roundId': 'r3'}]}""");
        api.stub(
                "GET /v1/rounds",
                "{'items': [{'roundId': 'r1', 'state': 'open'}, {'roundId': 'r2', 'state': 'cancelled'}]}");
        api.stub(
                "GET /v1/memberships",
                "{'items': [{'id': 'm1', 'role': 'store', 'subjectKind': 'user', 'subjectId': 'u1'}]}");
        api.lists(
                "/v1/refund-claims?storeId=" + FakeStore.ID + "&state=open&limit=200",
                "{'claimId': 'c1', 'orderId': 'o5'}");
        api.stub("GET /v1/accounts/store:" + FakeStore.ID, "{'payable': {'amount': 1250, 'currency': 'EUR'}}");
    }

    private void accept(String request, Consumer<Map<String, Object>> effect) {
        platform.stubs.put(request, body -> {
            effect.accept(body);
            sent.add(body);
            return store;
        });
    }

    private Map<String, Object> nextRequest() throws InterruptedException {
        return Objects.requireNonNull(sent.poll(A_MINUTE.toSeconds(), TimeUnit.SECONDS), "The page sent no request");
    }

    private void propose(Object licences) {
        store.put(
                "proposed",
                Map.of("address", "Rua Formosa 1", "point", POINT, "licences", licences, "state", "waiting"));
    }

    private static Map<String, Object> item(Map<String, Object> price) {
        return Map.of("sku", "ibu", "name", "Ibuprofeno", "price", price, "onHand", 9, "available", 9, "shortage", 0);
    }

    private static void assertAccessible(Page page) {
        assertThat(Browsers.obstacles(page)).isEmpty();
    }

    private Page shop(String view) {
        return open("/store/" + view);
    }

    private Page operator(String view) {
        platform.party = "operator:1";
        return open("/city/" + view);
    }

    private Page open(String path) {
        Page page = browsers.open("about:blank", 390, "en-GB");
        new FakeMap().serve(page);
        page.navigate(platform.uri() + path);
        return page;
    }
}
