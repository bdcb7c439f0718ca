package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeRecycling.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// An operator connects a sensor network and a bin.
class SensorNetworksPageTest extends PageTest {

    private static final String ID = "01937f3c-0000-7000-8000-00000000bd01";
    private static final String PATH = "/v1/sensor-networks/" + ID;
    private static final String DEVICES = "/v1/recycling-points/gate/devices";
    private static final String NETWORK = """
            {'networkId': '%s', 'name': 'LoRaWAN Norte', 'preset': 'chirpstack', 'staleAfterMinutes': 180,
             'sensorCount': 0, 'mapping': {'deviceId': '/deviceInfo/devEui', 'distanceMillimetres': '/object/distance'},
             'mqttUrl': 'mqtts://porto.example:8883',
             'lastMessage': {'receivedAt': '2026-12-01T08:00:00Z', 'outcome': 'device_unknown', 'body': '<b>up</b>'},
             'unknownDevices': [{'externalId': '24e124329c090021', 'messageCount': 3,
                                 'lastMessageAt': '2026-12-01T08:00:00Z', 'distanceMillimetres': 1185}]}""".formatted(ID);

    private FakeRecycling recycling;

    @BeforeEach
    void logIn() {
        platform.party = "operator:1";
        recycling = new FakeRecycling(platform);
        recycling.lists("/v1/recycling-points", FakeRecycling.point());
        recycling.stub("GET /v1/recycling-points/gate", FakeRecycling.point());
        recycling.lists("/v1/sensor-networks");
        recycling.lists(DEVICES);
        recycling.stub("GET " + PATH, NETWORK);
        recycling.stub("POST " + DEVICES, "{'deviceId': 'new'}");
    }

    @Test
    void aNetworkIsCreatedConnectedEditedRotatedAndRemoved() {
        platform.city.set(FakeCity.PORTO);
        Page page = browsers.open(platform.uri() + "/city/?view=recycling&section=sensors", 390, "en-GB");
        press(page, "New network");
        field(page, "Name").fill("LoRaWAN Norte");
        recycling.stub("POST /v1/sensor-networks", "{'networkId': '" + ID + "', 'secret': 'first-secret'}");
        recycling.lists("/v1/sensor-networks", NETWORK);
        press(page, "Save");

        assertThat(recycling.received("POST /v1/sensor-networks"))
                .isEqualTo(json("{'name': 'LoRaWAN Norte', 'preset': 'chirpstack', 'staleAfterMinutes': 180}"));
        assertThat(page.locator("dialog pre"))
                .hasText(new String[] {platform.uri() + PATH + "/uplinks", "X-Sensor-Secret", "first-secret"});
        checkAppearance(page, "secret-en");
        press(page, "I have copied them");
        assertThat(page.getByText("first-secret")).hasCount(0);
        page.getByText("Show the message").click();
        assertThat(page.locator("details pre")).hasText("<b>up</b>");
        assertThat(page.locator("main")).containsText("sensors/" + ID + "/DEVICE");
        checkAppearance(page, "network-en");

        press(page, "Connect: 24e124329c090021");
        assertThat(page.locator("dialog select[name=bin] option")).hasText("Praça da Batalha: Paper");
        press(page, "Connect");
        assertThat(page.locator("dialog .wrong")).containsText("Enter both distances");
        field(page, "Distance when empty").fill("1185");
        field(page, "Distance when full").fill("0");
        checkAppearance(page, "connect-en");
        press(page, "Connect");
        assertThat(recycling.received("POST " + DEVICES)).isEqualTo(json("""
                {'material': 'paper', 'sensor': {'networkId': '%s', 'externalId': '24e124329c090021',
                                                 'emptyMillimetres': 1185, 'fullMillimetres': 0}}""".formatted(ID)));
        assertThat(page.locator("dialog")).hasCount(0);

        recycling.stub("PUT " + PATH, NETWORK);
        press(page, "Edit");
        field(page, "Distance (mm)").fill("");
        field(page, "Fill level").fill("/object/level");
        press(page, "Save");
        assertThat(recycling.received("PUT " + PATH).path("mapping"))
                .isEqualTo(json("{'deviceId': '/deviceInfo/devEui', 'fillPercent': '/object/level'}"));
        assertThat(page.locator("dialog")).hasCount(0);

        recycling.stub("POST " + PATH + "/rotate-secret", "{'networkId': '" + ID + "', 'secret': 'second-secret'}");
        press(page, "Rotate secret");
        page.locator("dialog form button").click();
        assertThat(page.locator("dialog")).containsText("second-secret");
        press(page, "I have copied them");

        recycling.stub("DELETE " + PATH, "{}");
        recycling.lists("/v1/sensor-networks");
        press(page, "Remove network");
        page.locator("dialog form button").click();
        assertThat(page.getByText("No sensor networks yet")).isVisible();
        assertThat(platform.requests).contains("DELETE " + PATH);
    }

    @Test
    void aBinShowsItsSensorWhoseDistancesCanBeChanged() {
        recycling.lists("/v1/sensor-networks", NETWORK);
        recycling.stub("GET /v1/recycling-points/gate", """
                {'pointId': 'gate', 'name': '北门回收点', 'place': {'lat': 31.23, 'lng': 121.47}, 'hours': [],
                 'bins': [{'material': 'paper', 'state': 'unknown', 'hasDevice': false, 'opensByCode': false},
                             {'material': 'glass', 'state': 'known', 'fillPercent': 56.4, 'hasDevice': true,
                              'opensByCode': false, 'lastReportedAt': '2026-12-01T09:00:00Z'}]}""");
        recycling.lists(DEVICES, """
                {'deviceId': 'old', 'pointId': 'gate', 'material': 'glass', 'registeredAt': '2026-12-01T08:00:00Z',
                 'sensor': {'networkId': '%s', 'externalId': '24e124329c090022', 'emptyMillimetres': 1200,
                            'fullMillimetres': 200}}""".formatted(ID));
        Page page = browsers.open(platform.uri() + "/city/?view=recycling&section=devices&id=gate", 390, "zh-CN");
        assertThat(page.getByText("已装 56%")).isVisible();
        checkAppearance(page, "bins-zh");

        page.getByText("修改传感器").click();
        field(page, "装满时的距离").fill("150");
        page.locator("dialog form button").click();

        assertThat(recycling.received("POST " + DEVICES).path("sensor")).isEqualTo(json("""
                {'networkId': '%s', 'externalId': '24e124329c090022', 'emptyMillimetres': 1200,
                 'fullMillimetres': 150}""".formatted(ID)));
        page.getByText("传感器 24e124329c090022").click();
        assertThat(page.getByText("未绑定的设备")).isVisible();
        checkAppearance(page, "network-zh");
    }

    private static Locator field(Page page, String label) {
        return page.locator("dialog").getByLabel(label);
    }

    private static void checkAppearance(Page page, String name) {
        // Contrast is measured wrongly while a dialog or a toast fades in.
        page.waitForFunction("() => document.getAnimations().every(each => each.animationName !== 'rise')");
        screenshot(page, "sensors-" + name, page.locator("dialog").count() == 0);
        assertThat(Browsers.obstacles(page)).isEmpty();
    }
}
