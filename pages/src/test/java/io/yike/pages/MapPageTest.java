package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.gson.JsonParser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Mouse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ColorScheme;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Maps, routes along streets, and the operator's form for a place.
class MapPageTest extends PageTest {

    private static final Map<String, String> SHANGHAI =
            Map.of("name", "Pudong", "datum", "gcj02", "bounds", "31.1,121.4,31.3,121.7");

    private final FakeMap map = new FakeMap();

    @Test
    void opensOnTheCityWithItsStreetsAndTheirCredit() {
        map.street("street", "Rua das Flores", 41_160_000, -8_630_000, 0, 20_000);
        Page page = placeForm(FakeCity.PORTO, "undefined");
        assertThat(page.locator("dialog").getByRole(AriaRole.LINK)).hasText("© OpenStreetMap contributors");

        page.getByRole(AriaRole.APPLICATION).click();

        assertThat(number(page, "Latitude")).isCloseTo(41.16, within(0.001));
        assertThat(number(page, "Longitude")).isCloseTo(-8.62, within(0.001));
        page.waitForCondition(() -> !map.tiles.isEmpty());
        assertThat(map.tiles).hasSizeBetween(1, 4).allMatch(tile -> tile.startsWith("13/"));
        page.getByLabel("Latitude").fill("41.1601");
        page.getByLabel("Latitude").blur();
        page.getByLabel("Zoom in").click();
        page.waitForCondition(
                () -> page.evaluate("written.includes('Rua das Flores')").equals(true));
        assertThat(Browsers.obstacles(page)).isEmpty();
    }

    @Test
    void paintsWaterInBothThemesAndLabelsItInTheUsersLanguage() {
        map.street("street", "", 41_100_000, -8_610_000, 0, 1_000);
        map.layers = Map.of(
                "shapeScale",
                1_000,
                "shapes",
                List.of(Map.of("kind", "water", "parts", List.of(List.of(41_140, -8_630, 40, 0, 0, 20, -40, 0)))),
                "labels",
                List.of(Map.of("kind", "water", "name", "Lagoa", "at", List.of(41_160, -8_620), "metres", 4_000)),
                "names",
                Map.of("en", Map.of("Lagoa", "Lagoon")));
        Page page = placeForm(FakeCity.PORTO, "undefined");
        String middle = """
                () => {
                  const canvas = document.querySelector('yike-map canvas');
                  return canvas?.getContext('2d').getImageData(canvas.width / 2, canvas.height / 2, 1, 1).data.join();
                }""";

        page.waitForCondition(() -> "170,212,230,255".equals(page.evaluate(middle)));
        assertThat(page.evaluate("written.includes('Lagoon')")).isEqualTo(true);
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        page.waitForCondition(() -> "23,57,75,255".equals(page.evaluate(middle)));
    }

    /// The point is that of DatumTest. The expected tile is that of its GCJ-02 position.
    @Test
    void showsRasterTilesInTheirDatumWithTheirCreditAndAReferrer() {
        map.settings = Map.of(
                "tiles",
                List.of("/raster/{z}/{x}/{y}.png"),
                "subdomains",
                "a",
                "credit",
                "© Tiles",
                "datum",
                "gcj02",
                "maxZoom",
                18);
        Page page = placeForm(SHANGHAI, "undefined");
        page.getByRole(AriaRole.APPLICATION).waitFor();

        String tile = String.valueOf(page.evaluate("""
                async () => {
                  const element = document.querySelector('yike-map');
                  const frame = () => new Promise(requestAnimationFrame);
                  const at = { lat: 31.1774276, lng: 121.5272106 };
                  globalThis.middle = await new Promise(onMove => {
                    element.picture = { fit: [at], onMove: point => Math.abs(point.lat - at.lat) < 1e-4 && onMove(point) };
                  });
                  const { x, y, width, height } = element.getBoundingClientRect();
                  for (;; await frame()) {
                    const image = [...element.querySelectorAll('img[src*="/17/"]')].find(each => {
                      const { left, top, right, bottom } = each.getBoundingClientRect();
                      return left <= x + width / 2 && x + width / 2 < right && top <= y + height / 2 && y + height / 2 < bottom;
                    });
                    if (image) return `${image.getAttribute('src')} ${image.referrerPolicy}`;
                  }
                }"""));

        assertThat(tile).isEqualTo("/raster/17/109784/53579.png origin");
        assertThat(page.evaluate("middle.lng.toFixed(4)")).isEqualTo("121.5272");
        assertThat(page.locator("yike-map .credit")).hasText("© Tiles");
    }

    /// At zoom 17, a degree of longitude is 93,207 pixels wide.
    @Test
    void followsTheMouseTheKeyboardAndTwoFingers() {
        Page page = placeForm(FakeCity.PORTO, "undefined");
        Locator view = page.getByRole(AriaRole.APPLICATION);
        view.hover();
        page.evaluate("""
                () => {
                  const element = document.querySelector('yike-map');
                  const [at, east] = [{ lat: 41.15, lng: -8.61 }, { lat: 41.15, lng: -8.61 + 40 / 93207 }];
                  const spots = [{ at, text: 'A', name: 'A' }, { at: east, text: 'B', name: 'B', onTap: () => taps.push('B') }];
                  const picture = { fit: [at], spots, onTap: () => taps.push('map'), onMove: (_, isByUser) => moves.push(isByUser) };
                  Object.assign(globalThis, { taps: [], moves: [] });
                  element.picture = picture;
                  // The form's own renders must not replace this content.
                  Object.defineProperty(element, 'picture', { set() {} });
                  const left = name => element.querySelector(`[aria-label=${name}]`).getBoundingClientRect().left;
                  const start = left('A');
                  globalThis.seen = () => `${Math.round(left('A') - start)} ${Math.round(left('B') - left('A'))}`;
                }""");
        BoundingBox box = view.boundingBox();
        double x = box.x + box.width / 2;
        double y = box.y + box.height / 2;

        page.mouse().move(x + 40, y);
        page.mouse().down();
        page.mouse().move(x + 10, y, new Mouse.MoveOptions().setSteps(3));
        page.mouse().up();
        assertThat(page.evaluate("`${seen()} ${taps} ${moves}`")).isEqualTo("-30 40  false,true");

        view.press("ArrowLeft");
        assertThat(page.evaluate("seen()")).isEqualTo("50 40");
        view.press("-");
        assertThat(page.evaluate("seen()")).isEqualTo("25 20");

        CDPSession touch = page.context().newCDPSession(page);
        for (String step : List.of("touchStart 30", "touchMove 45", "touchMove 60", "touchEnd 60")) {
            String[] typeAndReach = step.split(" ", 2);
            int reach = Integer.parseInt(typeAndReach[1]);
            String event = "{type: %s, touchPoints: [{id: 1, x: %s, y: %s}, {id: 2, x: %s, y: %s}]}"
                    .formatted(typeAndReach[0], x - reach, y - 40, x + reach, y - 40);
            touch.send("Input.dispatchTouchEvent", JsonParser.parseString(event).getAsJsonObject());
        }
        page.waitForFunction("moves.length === 5");
        assertThat(page.evaluate("seen()")).isEqualTo("50 40");

        view.getByLabel("B").click();
        assertThat(page.evaluate("taps.join()")).isEqualTo("B");
    }

    @Test
    void spreadsPinsThatWouldCoverEachOther() {
        Page page = placeForm(FakeCity.PORTO, "undefined");
        page.getByRole(AriaRole.APPLICATION).hover();

        Object least = page.evaluate("""
                () => {
                  const element = document.querySelector('yike-map');
                  const at = { lat: 41.15, lng: -8.61 };
                  element.picture = { fit: [at], isSpread: true, spots: [...'123456'].map(text => ({ at, text })) };
                  const pins = [...element.querySelectorAll('.pinned')].map(pin => pin.getBoundingClientRect());
                  const gaps = pins.flatMap((a, n) => pins.slice(n + 1).map(b => Math.hypot(a.x - b.x, a.y - b.y)));
                  return gaps.length === 15 && Math.round(Math.min(...gaps));
                }""");

        assertThat((Integer) least).isBetween(33, 43);
    }

    @Test
    void letsNoOutlierDecideTheView() {
        Page page = placeForm(Map.of("centre", "41.15,-8.61"), "undefined");
        page.getByRole(AriaRole.APPLICATION).waitFor();

        Object latitude = page.evaluate("""
                new Promise(done => {
                  const fit = [{ lat: 41.14, lng: -8.6 }, { lat: 0, lng: 0 }, { lat: 41.142, lng: -8.6 }];
                  const onMove = ({ lat, lng }) => Math.abs(lng + 8.61) > 0.005 && done(lat.toFixed(3));
                  document.querySelector('yike-map').picture = { fit, onMove };
                })""");
        assertThat(latitude).isEqualTo("41.141");
    }

    @Test
    void linksToEachMapAppInItsDatum() {
        String links = """
                async () => {
                  const [{ directionsButton }, { render }] = await Promise.all(
                    [yikeModules.load('/shared/directions.js'), yikeModules.load('/lib/lit/lit-html.js')]);
                  return ['amap', 'baidu', 'apple', 'google'].map(app => {
                    localStorage.setItem('maps', app);
                    const part = document.createElement('p');
                    render(directionsButton({ lat: 31.1774276, lng: 121.5272106 }, 'Door'), part);
                    return part.querySelector('a').href;
                  }).join(' ');
                }""";

        assertThat(String.valueOf(placeForm(SHANGHAI, "undefined").evaluate(links)))
                .contains(
                        "position=121.5272106,31.1774276&coordinate=wgs84",
                        "location=31.1774276,121.5272106&coord_type=wgs84",
                        "daddr=31.175304,121.531542",
                        "destination=31.175304,121.531542");
        assertThat(String.valueOf(placeForm(FakeCity.PORTO, "undefined").evaluate(links)))
                .contains("daddr=31.177428,121.527211", "destination=31.177428,121.527211");
    }

    @Test
    void opensOnTheStreetsOfACityWithoutACentre() {
        map.street("street", "", 41_150_000, -8_610_000, 0, 1_000);
        Page page = placeForm(Map.of(), "undefined");

        page.getByRole(AriaRole.APPLICATION).click();

        assertThat(number(page, "Longitude")).isCloseTo(-8.61, within(0.001));
    }

    @Test
    void takesNoTapWhereNoPlaceIsKnown() {
        Page page = placeForm(Map.of(), "undefined");

        page.getByText("The map is not available.").click();

        assertThat(page.getByLabel("Latitude")).isEmpty();
        press(page, "Back");
        assertThat(page.locator("dialog")).hasCount(0);
    }

    @Test
    void keepsATypedWesternLongitude() {
        Page page = placeForm(FakeCity.PORTO, "undefined");
        assertThat(page.getByLabel("Coordinate system")).hasCount(0);

        page.getByLabel("Latitude").pressSequentially("41.152");
        page.getByLabel("Longitude").click();
        assertThat(page.getByLabel("Longitude")).isEmpty();
        page.getByLabel("Longitude").pressSequentially("-8.61234567");

        assertThat(save(page).toString()).isEqualTo("{\"lat\":41.152,\"lng\":-8.6123457}");
        assertThat(page.evaluate("""
                        yikeModules.load('/city/place-input.js').then(({ placeOf }) => placeOf({ lat: '41.152', lng: '' }))
                          .catch(failure => failure.message)""")).isEqualTo("Tap the map, or enter both the latitude and the longitude.");
    }

    @Test
    void savesAPlaceOutsideTheCityOnlyAfterAWarning() {
        Page page = placeForm(FakeCity.PORTO, "undefined");
        Locator warning = page.locator("dialog").getByRole(AriaRole.ALERT);

        type(page, "-8.612", "41.152");
        press(page, "Save");
        assertThat(warning).containsText("Are the latitude and the longitude swapped?");
        type(page, "41.152", "8.612");
        page.locator("dialog form button").dblclick();
        assertThat(warning).containsText("1,400 km outside Porto. Is a minus sign missing");
        assertThat(warning).containsText("Is the datum right?");
        assertThat(page.evaluate("globalThis.saved")).isNull();

        assertThat(save(page).path("lng").asDouble()).isEqualTo(8.612);
    }

    /// The figures are those of DatumTest.
    @Test
    void convertsCoordinatesTypedFromAChineseMap() {
        Page page = placeForm(SHANGHAI, "undefined");
        assertThat(page.getByLabel("Coordinate system")).hasValue("gcj02");

        type(page, "31.17530398", "121.53154186");
        JsonNode saved = save(page);

        assertThat(saved.path("lat").asDouble()).isCloseTo(31.1774276, within(1e-6));
        assertThat(saved.path("lng").asDouble()).isCloseTo(121.5272106, within(1e-6));
    }

    @Test
    void neverShiftsAStoredPlace() {
        Page page = placeForm(SHANGHAI, "{ lat: 31.1774276, lng: 121.5272106 }");
        assertThat(page.getByLabel("Latitude")).hasValue("31.175304");

        page.getByLabel("Coordinate system").selectOption("wgs84");
        assertThat(page.getByLabel("Latitude")).hasValue("31.177428");
        page.getByLabel("Coordinate system").selectOption("bd09");

        assertThat(number(page, "Longitude")).isCloseTo(121.538, within(0.0003));
        assertThat(save(page).toString()).isEqualTo("{\"lat\":31.1774276,\"lng\":121.5272106}");
    }

    /// A browser error fails the test when the platform closes.
    @Test
    void drawsNothingOnAMapThatWasJustRemoved() {
        Page page = placeForm(FakeCity.PORTO, "undefined");
        page.getByRole(AriaRole.APPLICATION).click();

        page.evaluate("""
                async () => {
                  const element = document.querySelector('yike-map');
                  const at = { lat: 41.15, lng: -8.61 };
                  element.picture = { spots: [{ at }] };
                  element.picture = { spots: [{ at }], fit: [at] };
                  element.remove();
                  await new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)));
                }""");

        assertThat(browsers.complaints()).isEmpty();
    }

    @Test
    void keepsAFollowedPinInSightAndClearOfTheZoomButtons() {
        Page page = placeForm(FakeCity.PORTO, "undefined");
        page.getByRole(AriaRole.APPLICATION).waitFor();
        page.evaluate("globalThis.fit = [{ lat: 41.15, lng: -8.61 }, { lat: 41.151, lng: -8.611 }]");
        BoundingBox view = page.getByRole(AriaRole.APPLICATION).boundingBox();

        for (double lng : List.of(-8.6105, -8.609, -8.608, -8.6, -8.63)) {
            page.evaluate("""
                    lng => {
                      const at = { lat: 41.1495, lng };
                      document.querySelector('yike-map').picture = { fit, follow: at, spots: [{ at, pin: 'courier' }] };
                    }""", lng);

            BoundingBox pin = page.locator("[data-pin=courier]").boundingBox();
            assertThat(pin.x).isGreaterThanOrEqualTo(view.x);
            assertThat(pin.x + pin.width)
                    .isLessThanOrEqualTo(page.getByLabel("Zoom in").boundingBox().x + 1);
        }
    }

    /// Safari before 17 limits the memory of a page's canvases, and then returns no context.
    @Test
    void takesTapsWithoutCanvasMemoryAndFreesItWhenRemoved() {
        Page page = placeForm(FakeCity.PORTO, "undefined");
        page.getByRole(AriaRole.APPLICATION).waitFor();
        page.evaluate("""
                () => {
                  globalThis.canvases = [...document.querySelectorAll('yike-map canvas')];
                  for (const canvas of canvases) canvas.getContext = () => null;
                }""");

        page.getByLabel("Zoom in").click();
        page.getByRole(AriaRole.APPLICATION).click();
        assertThat(number(page, "Latitude")).isCloseTo(41.16, within(0.001));
        press(page, "Back");

        assertThat(page.locator("dialog")).hasCount(0);
        assertThat(page.evaluate("canvases.map(canvas => canvas.width).join()")).isEqualTo("0,0");
    }

    /// Opens a form with nothing but a place on the operator's page.
    private Page placeForm(Map<String, String> city, String known) {
        platform.city.set(city);
        platform.party = "operator:1";
        platform.stubs.put("GET /v1/stores", _ -> Map.of("items", List.of()));
        Page page = browsers.open("about:blank", 390, "en");
        map.serve(page);
        page.navigate(platform.uri() + "/city/?view=stuck");
        page.getByRole(AriaRole.BANNER).waitFor();
        page.evaluate("""
                async () => {
                  const { openFormDialog } = await yikeModules.load('/shared/forms.js');
                  const { placeOf, placeInput } = await yikeModules.load('/city/place-input.js');
                  const { part, fields } = placeInput(KNOWN);
                  const run = async answers => { globalThis.saved = placeOf(answers); };
                  openFormDialog({ title: 'New place', button: 'Save', text: part, fields, run });
                }""".replace("KNOWN", known));
        page.getByLabel("Latitude").waitFor();
        return page;
    }

    private static void type(Page page, String latitude, String longitude) {
        page.getByLabel("Latitude").fill(latitude);
        page.getByLabel("Longitude").fill(longitude);
    }

    private static double number(Page page, String label) {
        return Double.parseDouble(page.getByLabel(label).inputValue());
    }

    private static JsonNode save(Page page) {
        press(page, "Save");
        assertThat(page.locator("dialog")).hasCount(0);
        return JsonMapper.shared().readTree(String.valueOf(page.evaluate("JSON.stringify(globalThis.saved)")));
    }
}
