package io.yike.platformtests.opening;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.icegreen.greenmail.util.GreenMail;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.WaitForSelectorState;
import io.yike.pages.Browsers;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/// What people do on the pages of a new city, from its first operator to its first bulky pickup.
final class FirstDay {

    private static final String RESIDENT = "ines@example.org";
    private static final String RECYCLING = "/city/?view=recycling&section=";

    private final District city;
    private final String url;
    private final Browsers browsers;
    private final GreenMail mail;
    private final Path folder;
    private final List<Page> windows = new ArrayList<>();

    /// @param folder for the spreadsheet, and for screenshots
    FirstDay(District city, String url, Browsers browsers, GreenMail mail, Path folder) {
        this.city = city;
        this.url = url;
        this.browsers = browsers;
        this.mail = mail;
        this.folder = folder;
    }

    /// In China, the map stays open without an approval number, and the stores' licences are a further step.
    private String progress(int doneElsewhere) {
        return (city.country().equals("CN") ? (doneElsewhere - 1) + " of 12" : doneElsewhere + " of 11")
                + " steps done";
    }

    Person createOperator(String link) {
        Person operator = visit(link, 1280).createLogin("Ana", "ana");
        operator.sees("Set up " + city.name()).sees(progress(4));
        operator.follow("Tariffs")
                .press("Edit: Delivery fee")
                .fill("Base fee", city.typed("3.00"))
                .fill("Night rate", "100")
                .press("Save");
        return operator.sees("Saved by Ana");
    }

    Person openStore(Person operator) throws IOException {
        operator.open("/city/?view=stores&id=new")
                .fill("Name", "Corner shop")
                .fill("Address", "1 Market Street")
                .fill("Phone", city.phone() + "1")
                .fill("Opens daily at", "00:00")
                .fill("Closes at", "00:00");
        place(operator, 0).press("Add it");
        Person clerk = visit(operator.inviteByLink(), 1024).createLogin("Rui", "rui");
        Path items = Files.writeString(folder.resolve("items.csv"), city.itemFile(), city.charset());
        clerk.follow("Items").page().getByLabel("Import spreadsheet").setInputFiles(items);
        clerk.sees(city.item()).press("Import 2 items").sees("2 items updated");
        return clerk.follow("Orders");
    }

    Person hireCourier(Person operator) throws Exception {
        Person courier = signUp("/join/", "tiago@example.org", "Tiago");
        courier.standAt(city.lat(), city.lng());
        courier.press("Apply as a courier")
                .fill("Phone number", city.phone() + "2")
                .press("Send application")
                .sees("Waiting for review");
        operator.open("/city/?view=couriers&section=applications")
                .press("Confirm")
                .press("Confirm application")
                .sees("No applications are waiting");
        courier.page().reload();
        courier.page().getByText("Open the courier page").click();
        return courier.press("Start shift").sees("No orders right now");
    }

    Person signUpResident() throws Exception {
        return signUp("/session/start?to=/resident/", RESIDENT, "Inês").sees("Staff login");
    }

    /// Orders and pays in cash. The item costs 1.20, and the delivery fee is the 3.00 that the operator has set.
    void orderAndPayCash(Person resident, Person clerk, Person courier) {
        String total = city.sign() + "4.20";
        resident.standAt(city.lat() + 0.0003, city.lng());
        resident.follow("Choose address")
                .press("Use my location")
                .sees("OpenStreetMap contributors")
                .fill("Address", "20 Garden Street")
                .press("Deliver here")
                .follow("Shop")
                .sees("For you")
                .press("Add to cart: " + city.item())
                .press("Check out")
                .fill("Phone", city.phone() + "3")
                .press("Save address")
                .sees("Cash on delivery");
        courier.standAt(city.lat() + 0.0001, city.lng());
        resident.press("Place order " + total);

        String bagCode = clerk.press("Accept").code();
        clerk.press("Ready");
        courier.button("Accept").click(new Locator.ClickOptions().setTimeout(120_000));
        courier.press("Arrived at store").enter(bagCode).press("Arrived at customer");
        courier.sees(total).page().locator("main label").getByText("Collected").click();
        courier.enter(resident.code());
        resident.sees("Delivered");
    }

    void bookKitchen(Person operator, Person resident) {
        operator.open("/city/?view=facilities&id=new").fill("Name", "Community house");
        place(operator, 0.001).press("Add it");
        Person keeper = visit(operator.inviteByLink(), 1024).createLogin("Rosa", "rosa");
        keeper.follow("Inventory").press("Add a room").fill("Name", "Kitchen").press("Add");
        keeper.fill("Per hour", city.typed("4.50")).press("Save").sees("Saved");

        Page page =
                resident.open("/resident/").follow("Borrow").follow("Kitchen").page();
        // The day after tomorrow is free at any hour of today.
        page.locator(".pick:has(input[name=day])").nth(2).click();
        page.locator(".hours button").nth(0).click();
        page.locator(".hours button").nth(1).click();
        resident.pressStartingWith("Book and pay at the counter");
        resident.sees("Booked. Pay " + city.sign() + "9.00 at the counter");
    }

    void collectSofa(Person operator, Person resident) {
        operator.open(RECYCLING + "plants").press("New plant").fill("Name", "Recycling centre");
        place(operator, 0.004).press("Save").sees("Saved");
        operator.open(RECYCLING + "crews")
                .press("New crew")
                .fill("Name", "Crew 1")
                .fill("Shift starts", inMinutes(-60))
                .fill("Shift ends", inMinutes(360))
                .press("Save");
        Person crew = visit(operator.inviteByLink(), 390).createLogin("Zé", "ze.crew");
        operator.open(RECYCLING + "items")
                .press("Add common items")
                .fill("Price per item", city.typed("12.50"))
                .press("Add selected items")
                .sees("Saved");
        operator.open(RECYCLING + "slots").press("Add weekly slots");
        operator.field("Sat").check();
        operator.field("Sun").check();
        // A crew may arrive 15 minutes before a slot starts.
        operator.fill("Slot starts", inMinutes(12))
                .fill("Slot ends", inMinutes(120))
                .press("Open slots");
        operator.page().locator("dialog[open]").waitFor(hidden());

        resident.open("/resident/away/")
                .follow("Book a pickup")
                .pressStartingWith("Sofa")
                .press("Next");
        resident.page().getByText("On the street").click();
        resident.page().locator(".slot-times .pick").first().click();
        resident.press("Next").press("Book pickup").sees("Booked");

        crew.press("Start shift").sees("Collect payment").sees(city.sign() + "12.50");
        crew.press("I have arrived").field(city.sign() + "12.50 collected").check();
        crew.press("All collected");
        resident.sees("Picked up");
    }

    /// Checks that the data is still there after a restore. Every user must log in again.
    void findEverythingAgain() {
        visit(url + "/city/?view=setup", 1280)
                .logIn("ana")
                .sees(progress(7))
                .follow("Tariffs")
                .sees("Saved by Ana");
        Person resident = visit(url + "/resident/order/", 390).logIn(RESIDENT);
        resident.sees(city.item()).sees("Delivered").sees(city.sign() + "4.20");
        resident.open("/resident/borrow/#/mine").sees("Kitchen");
        resident.open("/resident/away/").sees("Sofa");
    }

    /// Checks that a browser with an unsupported language gets the city's default language.
    void readInTheCitysLanguage() {
        Page page = browsers.open(url + "/join/", 390, "de-DE");
        windows.add(page);
        new Person(page).sees(city.language().equals("zh") ? "骑手" : "estafeta");
    }

    /// Saves what each window shows, and closes it.
    void closeWindows(String prefix) {
        for (int index = 0; index < windows.size(); index++) {
            Page page = windows.get(index);
            page.screenshot(new Page.ScreenshotOptions().setPath(folder.resolve(prefix + index + ".png")));
            page.context().close();
        }
        windows.clear();
    }

    Person visit(String address, int width) {
        windows.add(browsers.open(address, width, "en-GB"));
        return new Person(windows.getLast());
    }

    private Person signUp(String path, String email, String name) throws Exception {
        Person person = visit(url + path, 390).follow("Sign up");
        return person.signUp(requestCode(person, email), name);
    }

    /// Returns the code from the email.
    ///
    /// @param person is on a page that asks for an email address
    String requestCode(Person person, String email) throws Exception {
        int earlier = countMailsExceptNotifications();
        person.fill("Email address", email).press("Send me a code");
        await().atMost(Duration.ofMinutes(1)).until(() -> mail.getReceivedMessagesForDomain(email).length > 0);
        assertThat(countMailsExceptNotifications()).isEqualTo(earlier + 1);
        MimeMessage message = mail.getReceivedMessagesForDomain(email)[0];
        assertThat(message.getSubject()).contains(city.name());
        var code = Pattern.compile("\\b\\d{6}\\b").matcher(String.valueOf(message.getContent()));
        assertThat(code.find()).isTrue();
        return Objects.requireNonNull(code.group());
    }

    /// Notifications arrive at any time. Only they link to the notification settings.
    private int countMailsExceptNotifications() throws MessagingException, IOException {
        int count = 0;
        for (MimeMessage message : mail.getReceivedMessages()) {
            count += String.valueOf(message.getContent()).contains("/resident/me/") ? 0 : 1;
        }
        return count;
    }

    /// Types a place some way north of the store. Forms in China ask for the datum.
    Person place(Person operator, double degreesNorth) {
        if (city.country().equals("CN")) {
            operator.field("Coordinate system").selectOption("wgs84");
        }
        return operator.fill("Latitude", Double.toString(Math.round((city.lat() + degreesNorth) * 1e6) / 1e6))
                .fill("Longitude", Double.toString(city.lng()));
    }

    private String inMinutes(int minutes) {
        return LocalTime.now(city.zone())
                .plusMinutes(minutes)
                .truncatedTo(ChronoUnit.MINUTES)
                .toString();
    }

    private static Locator.WaitForOptions hidden() {
        return new Locator.WaitForOptions().setState(WaitForSelectorState.HIDDEN);
    }
}
