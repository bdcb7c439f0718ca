package io.yike.city.register;

import io.yike.city.addresses.AddressStyle;
import io.yike.city.skills.SkillVocabulary;
import io.yike.kit.time.DailyHours;
import io.yike.kit.time.WeeklyHours;
import io.yike.kit.wire.WireValues;
import io.yike.memory.MemoryBudget;
import io.yike.tables.Cells;
import io.yike.tables.Columns;
import io.yike.tables.Columns.KeywordRule;
import io.yike.tables.DecimalMark;
import io.yike.tables.Figure;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListLayout;
import io.yike.tables.places.ListedPlaces;
import io.yike.tables.places.ListedPlaces.Surroundings;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A register of outlets from a city office, as CSV or a workbook. Every line is accepted, held for review or refused,
/// with a reason. Titles, blank rows, totals and notes do not count as lines.
///
/// @param ignored the headings of the columns that are not read
public record Register(List<Line> lines, List<String> ignored) {

    private static final Columns COLUMNS = new Columns(
                    Map.ofEntries(
                            Map.entry(
                                    "name",
                                    List.of(
                                            "网点名称",
                                            "店铺名称",
                                            "门店名称",
                                            "商户名称",
                                            "商铺名称",
                                            "招牌名称",
                                            "店名",
                                            "企业名称",
                                            "单位名称",
                                            "名称",
                                            "字号名称",
                                            "nome",
                                            "nome do estabelecimento",
                                            "designação",
                                            "denominação",
                                            "estabelecimento",
                                            "nome fantasia")),
                            Map.entry(
                                    "secondName",
                                    List.of(
                                            "name:en",
                                            "english name",
                                            "英文名称",
                                            "英文名",
                                            "第二名称",
                                            "nome em inglês",
                                            "segundo nome")),
                            Map.entry(
                                    "secondAddress",
                                    List.of("english address", "英文地址", "第二地址", "morada em inglês", "segunda morada")),
                            Map.entry(
                                    "kind",
                                    List.of(
                                            "业态",
                                            "业态类型",
                                            "经营业态",
                                            "类别",
                                            "行业",
                                            "分类",
                                            "类型",
                                            "经营类别",
                                            "category",
                                            "type",
                                            "categoria",
                                            "tipo",
                                            "atividade",
                                            "actividade",
                                            "ramo",
                                            "fclass")),
                            Map.entry(
                                    "district",
                                    List.of("所属街道", "街道", "街镇", "镇街", "所属街镇", "乡镇", "district", "freguesia", "bairro")),
                            Map.entry(
                                    "address",
                                    List.of(
                                            "详细地址",
                                            "经营地址",
                                            "地址",
                                            "经营场所",
                                            "门牌地址",
                                            "住所",
                                            "morada",
                                            "endereço",
                                            "addr:full",
                                            "addr:street",
                                            "rua")),
                            Map.entry(
                                    "houseNumber",
                                    List.of("addr:housenumber", "número de porta", "nº de porta", "porta")),
                            Map.entry("shop", List.of()),
                            Map.entry("amenity", List.of()),
                            Map.entry("craft", List.of()),
                            Map.entry("leisure", List.of()),
                            Map.entry("longitude", List.of("经度", "lng", "lon", "东经", "long")),
                            Map.entry("latitude", List.of("纬度", "lat", "北纬")),
                            Map.entry("place", List.of("经纬度", "坐标", "位置坐标", "coordinates", "coordenadas")),
                            Map.entry("code", List.of("统一社会信用代码", "社会信用代码", "信用代码", "营业执照号", "credit code")),
                            Map.entry(
                                    "hours",
                                    List.of(
                                            "营业时间",
                                            "经营时间",
                                            "开放时间",
                                            "营业时段",
                                            "opening hours",
                                            "horário",
                                            "horário de funcionamento")),
                            Map.entry(
                                    "phone",
                                    List.of(
                                            "联系电话",
                                            "电话",
                                            "联系方式",
                                            "手机",
                                            "手机号",
                                            "电话号码",
                                            "telefone",
                                            "telemóvel",
                                            "contacto")),
                            Map.entry("chain", List.of("是否连锁", "连锁", "chain", "cadeia", "rede")),
                            Map.entry(
                                    "status",
                                    List.of("经营状态", "营业状态", "登记状态", "企业状态", "存续状态", "状态", "status", "situação")),
                            Map.entry(
                                    "area",
                                    List.of(
                                            "经营面积",
                                            "营业面积",
                                            "使用面积",
                                            "建筑面积",
                                            "面积",
                                            "floor area",
                                            "área de venda",
                                            "área útil"))),
                    List.of(
                            new KeywordRule("place", List.of("经纬度")),
                            new KeywordRule("longitude", List.of("经度", "longitude")),
                            new KeywordRule("latitude", List.of("纬度", "latitude")),
                            new KeywordRule("place", List.of("坐标")),
                            new KeywordRule("area", List.of("面积")),
                            new KeywordRule("phone", List.of("电话", "手机", "phone", "telefone")),
                            new KeywordRule("hours", List.of("营业时", "经营时", "服务时", "hours", "horario")),
                            new KeywordRule("code", List.of("信用代码", "执照号")),
                            new KeywordRule("chain", List.of("连锁")),
                            new KeywordRule("status", List.of("状态")),
                            new KeywordRule("kind", List.of("业态", "类别", "类型", "行业")),
                            new KeywordRule("address", List.of("地址", "地点", "门牌", "address", "morada", "endereco")),
                            new KeywordRule("district", List.of("街道", "街镇", "乡镇")),
                            new KeywordRule("name", List.of("名称", "店名", "招牌", "商户", "name", "nome"))))
            .withNumbers("area");

    public static final ListLayout LAYOUT = new PlaceList(COLUMNS, /* takesUnreadableRows= */ true);

    /// OpenStreetMap keys that hold a kind; an export has a column for each.
    private static final List<String> OSM_KEYS = List.of("shop", "amenity", "craft", "leisure");

    private static final int LONGEST_NAME = 200;
    private static final int LONGEST_SECOND_NAME = 120;
    private static final int LONGEST_SECOND_ADDRESS = 200;

    /// Generic trade names, which identify no category. The outlet's name is used instead.
    private static final Pattern GENERIC_TRADE = Pattern.compile(
            "|(?:其他|其它|个体|综合|批发|零售|和|商业|商贸|商户|(?:生活|居民|社区)?服务|网点|店铺|门店|业|类|/|-){1,30}|yes|(?i:outros?|comércio|serviços)");

    private static final int MAX_SQUARE_METRES = 1_000_000;
    private static final Pattern YES = Pattern.compile("是|√|✓|连锁|有|y|yes|sim|true|1", Pattern.CASE_INSENSITIVE);
    private static final Pattern NO = Pattern.compile("否|×|x|非连锁|不是|无|n|no|não|nao|false|0", Pattern.CASE_INSENSITIVE);

    /// Statuses of a permanent closure. 停业 and 歇业 are excluded, because they can be temporary.
    private static final Pattern CLOSED = Pattern.compile(
            "(?<!未|非)(?:注销|吊销|撤销|关闭|关停|闭店|关店|已关|倒闭|迁出|搬离|closed|encerrad[oa](?! temp))", Pattern.CASE_INSENSITIVE);

    private static final SkillVocabulary VOCABULARY = SkillVocabulary.bundled();

    /// Reads a file that was opened with [#LAYOUT].
    public static Register read(ListFile file, Surroundings city, CategoryMatcher kinds) throws IOException {
        ListedPlaces places = new ListedPlaces(file, city);
        List<Line> lines = new ArrayList<>();
        for (TableRow row = file.next(); row != null; row = file.next()) {
            Line line = line(row, places, kinds, city.country(), file.table().decimalMark());
            MemoryBudget.hold(row.heapBytes());
            lines.add(line);
            if (line.verdict() == Verdict.REFUSED) {
                file.skip(row, row.flaw() == null ? "name_missing" : "unreadable");
            } else {
                file.used(row, () -> sample(line.entry()));
            }
        }
        return new Register(List.copyOf(lines), file.table().ignored());
    }

    /// Counts the lines that have a flaw.
    public int count(Flaw flaw) {
        return (int) lines.stream().filter(line -> line.flaws().contains(flaw)).count();
    }

    private static Map<String, String> sample(Entry entry) {
        return PlaceList.sample(
                entry.place(),
                "name",
                entry.name(),
                "secondName",
                entry.secondName(),
                "kind",
                entry.kind(),
                "address",
                entry.address(),
                "secondAddress",
                entry.secondAddress(),
                "district",
                entry.district(),
                "phone",
                entry.phone(),
                "hours",
                entry.open() == null && entry.weekly() == null ? null : entry.hours(),
                "area",
                entry.squareMetres());
    }

    private static Line line(
            TableRow row, ListedPlaces places, CategoryMatcher kinds, String country, DecimalMark mark) {
        List<Flaw> flaws = new ArrayList<>();
        Map<String, String> fields = PlaceList.cells(row);
        String secondName = fields.getOrDefault("secondName", "");
        String name = fields.getOrDefault("name", secondName);
        if (row.flaw() != null) {
            flaws.add(Flaw.UNREADABLE);
            name = String.join(" ", row.cells());
        } else if (name.isEmpty()) {
            flaws.add(Flaw.NAME_MISSING);
        }
        List<String> tags = OSM_KEYS.stream()
                .flatMap(key -> Stream.ofNullable(fields.get(key)))
                .toList();
        String tradeText = fields.getOrDefault("kind", tags.isEmpty() ? "" : tags.getFirst());
        Optional<String> kind = kind(fields, tags, name, kinds);
        if (kind.isEmpty()) {
            flaws.add(Flaw.KIND_UNKNOWN);
        }
        Optional<Coordinate> place = places.find(row);
        if (place.isEmpty()) {
            flaws.add(WireValues.constant(Flaw.class, places.reasonFor(row)));
        } else if (places.isSwapped(row)) {
            flaws.add(Flaw.PLACE_EXCHANGED);
        }
        String code = fields.getOrDefault("code", "");
        Optional<String> creditCode = CreditCode.read(code);
        if (creditCode.isEmpty() && code.length() > 1) {
            flaws.add(Flaw.CODE_INVALID);
        }
        String hours = fields.getOrDefault("hours", "");
        Optional<DailyHours> open = DailyHours.read(hours);
        Optional<WeeklyHours> weekly = open.isPresent() ? Optional.empty() : WeeklyHours.read(hours);
        if (open.isEmpty() && weekly.isEmpty() && hours.length() > 1) {
            flaws.add(Flaw.HOURS_UNKNOWN);
        }
        String secondAddress = fields.getOrDefault("secondAddress", "");
        String chain = fields.getOrDefault("chain", "");
        Entry entry = new Entry(
                Cells.cut(name, LONGEST_NAME),
                kind.orElse(null),
                fields.getOrDefault("district", ""),
                address(fields, country),
                place.orElse(null),
                creditCode.orElse(null),
                fields.getOrDefault("phone", ""),
                hours,
                open.orElse(null),
                YES.matcher(chain).matches() ? Boolean.TRUE : NO.matcher(chain).matches() ? Boolean.FALSE : null,
                squareMetres(fields.getOrDefault("area", ""), mark),
                trade(tradeText, name, kind.isPresent()),
                CLOSED.matcher(fields.getOrDefault("status", "")).find() ? Boolean.TRUE : null,
                weekly.orElse(null),
                secondName.isEmpty() || secondName.equals(name) ? null : Cells.cut(secondName, LONGEST_SECOND_NAME),
                secondAddress.isEmpty() ? null : Cells.cut(secondAddress, LONGEST_SECOND_ADDRESS));
        return new Line(row.line(), List.copyOf(flaws), entry);
    }

    /// Finds a line's category from its category column, or else from its OpenStreetMap tags. The outlet's name is
    /// used only if both are empty or generic.
    private static Optional<String> kind(
            Map<String, String> fields, List<String> tags, String name, CategoryMatcher kinds) {
        Predicate<String> isGeneral = GENERIC_TRADE.asMatchPredicate();
        String tradeText = fields.getOrDefault("kind", "");
        Optional<String> columnCategory = isGeneral.test(tradeText) ? Optional.empty() : kinds.find(tradeText);
        return columnCategory
                .or(() -> tags.stream()
                        .flatMap(tag -> kinds.matchWhole(tag).stream())
                        .findFirst())
                .or(() -> isGeneral.test(tradeText) && tags.stream().allMatch(isGeneral)
                        ? kinds.find(name)
                        : Optional.empty());
    }

    private static String address(Map<String, String> fields, String country) {
        String street = fields.getOrDefault("address", "");
        String number = fields.get("houseNumber");
        if (street.isEmpty() || number == null) {
            return street;
        }
        // A Chinese register's column may hold more than a number, so it is joined as it is.
        return country.equals("CN") ? street + " " + number : new AddressStyle(country, "").house(street, number);
    }

    private static @Nullable String trade(String tradeText, String name, boolean isKnown) {
        if (!isKnown) {
            return tradeText.isEmpty() ? null : tradeText;
        }
        Set<String> skills = VOCABULARY.skillsOf(tradeText);
        return skills.isEmpty() || VOCABULARY.skillsOf(name).containsAll(skills) ? null : tradeText;
    }

    /// Parses a floor area such as `120`, `约120㎡` or `1,200.5 平方米`.
    static @Nullable Integer squareMetres(String text, DecimalMark mark) {
        long metres = Figure.find(text, mark)
                .map(number -> Math.round(number.doubleValue()))
                .orElse(0L);
        return metres > 0 && metres <= MAX_SQUARE_METRES ? Math.toIntExact(metres) : null;
    }
}
