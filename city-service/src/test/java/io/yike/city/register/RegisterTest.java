package io.yike.city.register;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.yike.kit.time.DailyHours;
import io.yike.tables.places.Area;
import io.yike.travel.Coordinate;
import io.yike.travel.Datum;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegisterTest {

    private static final CategoryMatcher KINDS = new CategoryMatcher(Map.of(
            "pharmacy", List.of("药店"),
            "hairdresser", List.of("理发"),
            "fresh_food", List.of("果蔬"),
            "convenience_store", List.of("便利店", "小超市")));

    private static final TestCity CITY = new TestCity("gcj02", new Area(31.0, 121.2, 31.2, 121.5), KINDS, "CN");
    private static final List<List<String>> ROWS = List.of(
            List.of("西城区网点台账（2026年）", "", "", "", "", "", "", ""),
            List.of("序号", "网点名称", "业态", "详细地址", "经度", "纬度", "统一社会信用代码", "营业时间"),
            List.of("1", "李记药店", "零售药店", "桂子街365号", "121.33", "31.07", "", "8点半-20点"),
            List.of("2", "张记理发店", "理发", "桂子街7号", "31.07", "121.33", "", "全天"),
            List.of("", "", "", "", "", "", "", ""),
            List.of("3", "王记菜店", "果蔬", "桂子街9号", "", "", "", ""),
            List.of("4", "赵记超市", "小超市/便利店", "桂子街11号", "21.33", "31.07", "", "看心情"),
            List.of("5", "", "理发", "桂子街13号", "121.33", "31.07", "", ""),
            List.of("6", "陈记天文台", "天文", "桂子街15号", "121.33", "31.07", "92990101MA00000A17", ""),
            List.of("合计", "6家", "", "", "", "", "", ""));

    @TempDir
    private Path folder;

    @Test
    void givesEachLineAVerdictAndItsFlaws() throws IOException {
        Register register = CITY.register(csv());

        assertThat(register.lines())
                .extracting(Line::number, Line::verdict, Line::flaws)
                .containsExactly(
                        tuple(3L, Verdict.TAKEN, List.of()),
                        tuple(4L, Verdict.TAKEN, List.of(Flaw.PLACE_EXCHANGED)),
                        tuple(6L, Verdict.REVIEW, List.of(Flaw.PLACE_MISSING)),
                        tuple(7L, Verdict.REVIEW, List.of(Flaw.PLACE_OUTSIDE_CITY, Flaw.HOURS_UNKNOWN)),
                        tuple(8L, Verdict.REFUSED, List.of(Flaw.NAME_MISSING)),
                        tuple(9L, Verdict.REVIEW, List.of(Flaw.KIND_UNKNOWN, Flaw.CODE_INVALID)));
    }

    /// Without a bounding box for the city, the importer estimates it from the outlets.
    @Test
    void detectsOutlyingCoordinatesWithoutCityBounds() throws IOException {
        List<Line> lines =
                new TestCity("gcj02", null, KINDS, "CN").register(csv()).lines();

        assertThat(lines)
                .extracting(Line::flaws)
                .contains(List.of(Flaw.PLACE_EXCHANGED), List.of(Flaw.PLACE_OUTSIDE_CITY, Flaw.HOURS_UNKNOWN));
    }

    /// In Kashgar, both numbers are valid latitudes.
    @ParameterizedTest
    @CsvSource({
        "75.9891, 39.4704, 39.4704, 75.9891",
        "39.4704, 75.9891, 39.4704, 75.9891",
        "75°59'20.76\", 北纬39°28′13.44″, 39.4704, 75.9891",
        "E75.9891, 39.4704°N, 39.4704, 75.9891"
    })
    void readsDegreesHoweverTheyAreWritten(String east, String north, double latitude, double longitude)
            throws IOException {
        String others = "店,一街1号,75.98,39.47\n店,一街2号,75.99,39.46\n店,一街3号,75.97,39.48\n店,一街4号,75.98,39.46\n";
        Path file = Files.writeString(
                folder.resolve("west.csv"),
                "商户招牌名称,门牌地址（详细）,GPS经度坐标,GPS纬度坐标\n" + others
                        + "店,一街5号,\"%s\",%s\n".formatted(east.replace("\"", "\"\""), north));

        Register register = new TestCity("wgs84", null, KINDS, "CN").register(file);

        Coordinate place =
                Objects.requireNonNull(register.lines().getLast().entry().place());
        assertThat(place.metresTo(new Coordinate(latitude, longitude))).isLessThan(1);
    }

    /// 其他 ("other") is not a trade, but the name may imply one. An unknown trade is kept for the review.
    @Test
    void keepsAnUnknownTradeForReview() throws IOException {
        Path file =
                Files.writeString(folder.resolve("trades.csv"), "店名,行业类别,地址\n李记药店,零售业,一街1号\n月光,服装店,一街2号\n月光,其他,一街3号\n");

        assertThat(CITY.register(file).lines())
                .extracting(line -> line.entry().kind(), line -> line.entry().trade())
                .containsExactly(tuple("pharmacy", null), tuple(null, "服装店"), tuple(null, "其他"));
    }

    @Test
    void convertsCoordinatesToWgs84() throws IOException {
        List<Line> lines = CITY.register(csv()).lines();

        Coordinate expected = Datum.GCJ02.toWgs84(31.07, 121.33);
        assertThat(lines.get(0).entry())
                .returns(expected, Entry::place)
                .returns("pharmacy", Entry::kind)
                .returns(new DailyHours(510, 1_200), Entry::open);
        assertThat(lines.get(1).entry().place()).isEqualTo(expected);
        assertThat(expected.metresTo(new Coordinate(31.07, 121.33))).isCloseTo(500, Offset.offset(200.0));
    }

    @Test
    void readsTheWorkbookLikeTheText() throws IOException {
        assertThat(CITY.register(workbook())).isEqualTo(CITY.register(csv()));
    }

    @ParameterizedTest
    @CsvSource({
        "07:00-22:00, 420, 1320",
        "08:30--20:00, 510, 1200",
        "09:00至18:00, 540, 1080",
        "7点-22点, 420, 1320",
        "上午9点到晚上10点半, 540, 1350",
        "18:00-次日2:00, 1080, 1560",
        "24小时, 0, 1440",
        "00:00-24:00, 0, 1440"
    })
    void readsHoursAsOfficesWriteThem(String text, int opens, int closes) {
        assertThat(DailyHours.read(text)).contains(new DailyHours(opens, closes));
    }

    /// The last character is a check character.
    @Test
    void checksCreditCodes() {
        assertThat(CreditCode.read("92990101MA00000A16")).contains("92990101MA00000A16");
        assertThat(CreditCode.read(" 92990101ma00000a16 ")).contains("92990101MA00000A16");
        assertThat(CreditCode.read("92990101MA00000A17")).isEmpty();
    }

    private Path csv() throws IOException {
        String text = ROWS.stream().map(row -> String.join(",", row)).collect(Collectors.joining("\r\n"));
        return Files.writeString(folder.resolve("register.csv"), text, Charset.forName("GB18030"));
    }

    private Path workbook() throws IOException {
        Path file = folder.resolve("register.xlsx");
        try (var book = new XSSFWorkbook();
                var out = Files.newOutputStream(file)) {
            var sheet = book.createSheet("台账");
            for (List<String> cells : ROWS) {
                var row = sheet.createRow(sheet.getPhysicalNumberOfRows());
                cells.forEach(
                        cell -> row.createCell(row.getPhysicalNumberOfCells()).setCellValue(cell));
            }
            book.write(out);
        }
        return file;
    }
}
