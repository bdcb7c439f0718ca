package io.yike.platformtests.opening;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import io.yike.cli.engine.Folders;
import io.yike.cli.process.Ports;
import io.yike.pages.Browsers;
import io.yike.platformtests.opening.InstallGuide.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Opens a sub-district of Beijing from the package, in Chinese, with a real map and with unedited files in the forms
/// of a till and of a phone's calendar. Screenshots are left in `target/chinese-district`.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@EnabledIfSystemProperty(named = "yike.beijing", matches = ".+")
class ChineseDistrictIT {

    private static final Path FILES = Path.of("src/test/resources/chinese-district");
    private static final Path OUTPUTS = Path.of("target", "chinese-district").toAbsolutePath();
    private static final String HOLIDAYS = "/city/?view=setup&edit=holidays";
    private static final String SNACK_SHOP = "照澜院便利店";
    private static final String GROCER = "南楼菜店";
    private static final String PHONE = "+8613800000031";

    private final LocalDate today = LocalDate.now(ZoneId.of("Asia/Shanghai"));
    private final List<Person> people = new ArrayList<>();

    @Test
    void importsGoodsAndHolidaysAndSellsOnAHoliday(@TempDir Path folder) throws Exception {
        Path map = Path.of(Objects.requireNonNull(System.getProperty("yike.beijing")));
        int port = Ports.findFree();
        String url = "http://localhost:" + port;
        Folders.delete(OUTPUTS);
        try (var browsers = new Browsers();
                var sms = new CodeSender()) {
            var release = UnpackedPackage.in(folder, map, OUTPUTS);
            String init = release.script(Step.INIT)
                    .replace("--name Porto", "--name 清华园街道")
                    .replace("--country PT", "--country CN")
                    .replace("https://yike.example.org", url);
            release.asServiceUser("init", init + " --port " + port).succeeds();
            sms.configure(release.data());
            try (var serve = release.asServiceUser("serve", "exec " + release.script(Step.SERVE))) {
                String invitation = serve.ready().replaceFirst("(?s).*\\s(\\S+invitation\\S+).*", "$1");
                try {
                    Person operator = createLogin(visit(browsers, invitation, 1280), "wang");
                    Person clerk =
                            createLogin(visit(browsers, addStore(operator, SNACK_SHOP, "39.9965"), 390), "zhang");
                    Person grocer = createLogin(visit(browsers, addStore(operator, GROCER, "39.9950"), 1024), "chen");
                    importGoods(clerk, grocer);
                    importCalendar(operator);
                    closeOnlyTheGrocerToday(operator, grocer);
                    Person resident = visit(browsers, url + "/resident/", 390);
                    sell(resident, clerk, sms);
                    findTheSameHoursNearby(resident);
                } finally {
                    people.forEach(person -> look(person, "end-" + people.indexOf(person))
                            .page()
                            .context()
                            .close());
                }
            }
            assertThat(browsers.complaints()).isEmpty();
        }
    }

    private Person visit(Browsers browsers, String address, int width) {
        people.add(new Person(browsers.open(address, width, "zh-CN")));
        return people.getLast();
    }

    private static Person createLogin(Person person, String login) {
        return person.fill("您的姓名", login)
                .fill("用户名", login)
                .fill("新密码", "a bridge of iron 1886")
                .press("创建账号")
                .isLoggedIn();
    }

    /// Adds a 24-hour store, and returns the invitation for its clerk.
    private static String addStore(Person operator, String name, String latitude) {
        operator.open("/city/?view=stores&id=new")
                .fill("名称", name)
                .fill("地址", name + "一层")
                .fill("电话", "010-62780001")
                .fill("每天开门时间", "00:00")
                .fill("关门时间", "00:00")
                .field("坐标系")
                .selectOption("wgs84");
        operator.fill("纬度", latitude).fill("经度", "116.3200").press("添加").press("生成邀请链接");
        String link = operator.page().locator("dialog pre").innerText().strip();
        operator.press("完成");
        return link;
    }

    private static void importGoods(Person clerk, Person grocer) throws IOException {
        preview(grocer, "cn-till-empty-sku.csv").press("导入 3 种").sees("3 种商品已更新");

        preview(clerk, "cn-till-status.csv");
        assertThat(clerk.field("开业赠品纸巾")).isChecked();
        assertThat(clerk.field("清爽啤酒")).hasValue("alcohol");
        clerk.button("导入 3 种").scrollIntoViewIfNeeded();
        look(clerk, "doubts").press("导入 3 种").sees("3 种商品已更新");
        look(clerk, "items").open("/store/#/handling").field("由谁配送").selectOption("optional");
        clerk.press("保存接单方式").sees("已保存").open("/store/#/");
    }

    private static Person preview(Person clerk, String file) throws IOException {
        // The page takes the time of the file for that of the stock count, which must be recent.
        var justSaved = new FilePayload(file, "text/csv", Files.readAllBytes(FILES.resolve(file)));
        clerk.follow("商品").page().getByLabel("导入表格").setInputFiles(justSaved);
        return clerk.sees("将上架销售");
    }

    /// The calendar marks New Year and the Spring Festival of 2027, of which only the coming days are offered.
    private void importCalendar(Person operator) {
        int daysOff = (int) Stream.concat(
                        LocalDate.of(2027, 1, 1).datesUntil(LocalDate.of(2027, 1, 4)),
                        LocalDate.of(2027, 2, 5).datesUntil(LocalDate.of(2027, 2, 13)))
                .filter(day -> !day.isBefore(today))
                .count();
        Page page = operator.open(HOLIDAYS).page();
        page.getByLabel("导入日历文件").setInputFiles(FILES.resolve("cn-solar-terms.ics"));
        operator.sees(today.isAfter(LocalDate.of(2027, 6, 1)) ? "这份日历只到" : "儿童节");
        assertThat(page.locator(".site :checked")).hasCount(daysOff);
        if (daysOff > 0) {
            look(operator, "calendar").press("查看影响").sees("所有门店照常营业").press("加入节假日");
            assertThat(page.locator(".site li")).hasCount(daysOff);
        }
    }

    /// Adds nine days from today, so that some are new whatever the calendar had.
    private void closeOnlyTheGrocerToday(Person operator, Person grocer) {
        grocer.open("/store/#/hours").field("节假日休息").check();
        grocer.press("保存").sees("已保存");
        operator.open(HOLIDAYS)
                .fill("日期", today.toString())
                .fill("最后一天", today.plusDays(8).toString())
                .press("查看影响");
        look(operator.sees("1 家门店将休息：" + GROCER), "closures").press("加入节假日").sees("已保存");
        look(grocer.open("/store/#/").sees("非营业时间").sees("节假日休息，不接单"), "board");
    }

    private static void sell(Person resident, Person clerk, CodeSender sms) {
        Page page = resident.follow("选择收货地址").fill("搜索地点", "南7楼3单元201").page();
        page.locator(".suggestions").getByText("南7楼").first().click();
        look(resident, "address").press("送到这里").open("/resident/shop/").sees("苏打饼干");
        assertThat(page.request()
                        .get(page.url().replaceFirst("/resident/.*", "/v1/products?lat=39.9965&lng=116.32"))
                        .text())
                .contains("苏打饼干")
                .doesNotContain("五仁月饼", "开业赠品纸巾", "清爽啤酒");
        look(resident, "shop")
                .press("加入购物车：苏打饼干")
                .press("去结算")
                .fill("手机号", PHONE)
                .press("发验证码");
        resident.fill("验证码", sms.codeFor(PHONE))
                .fill("怎么称呼您", "李阿姨")
                .press("登录")
                .isLoggedIn();
        assertThat(resident.field("单元、门牌号")).hasValue("3单元201");
        resident.press("保存地址").pressStartingWith("提交订单");

        clerk.standAt(39.9965, 116.32);
        clerk.press("接单").press("备货完成").press("取货出发").sees("南7楼").sees("3单元201").press("我已到达");
        clerk.page().locator("main label").getByText("已收款").click();
        clerk.enter(resident.code());
        look(resident.sees("已送达"), "delivered");
    }

    private static void findTheSameHoursNearby(Person resident) {
        Locator outlets = resident.open("/resident/nearby/").page().locator(".outlet");
        assertThat(outlets.filter(new Locator.FilterOptions().setHasText(SNACK_SHOP))
                        .locator(".avail"))
                .hasText("24 小时营业");
        assertThat(outlets.filter(new Locator.FilterOptions().setHasText(GROCER))
                        .locator(".avail"))
                .hasText("休息");
    }

    private static Person look(Person person, String name) {
        person.page().screenshot(new Page.ScreenshotOptions().setPath(OUTPUTS.resolve(name + ".png")));
        return person;
    }
}
