package io.yike.city.register;

import io.yike.city.addresses.AddressStyle;
import io.yike.city.addresses.ListedAddress;
import io.yike.memory.MemoryBudget;
import io.yike.tables.Columns;
import io.yike.tables.Columns.KeywordRule;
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
import java.util.regex.Pattern;

/// A city's list of estates, buildings and houses, as its offices keep it.
public final class AddressTable {

    private static final Columns COLUMNS = new Columns(
            Map.of(
                    "community",
                    words("小区,小区名称,楼盘,楼盘名称,住宅区,estate,housing estate,estate name,compound,urbanização,"
                            + "condomínio,bairro,名称,name,nome,designação"),
                    "building",
                    words("楼栋,楼栋号,楼号,栋号,幢号,楼栋名称,楼宇,楼宇名称,building number,building name,block,edifício,"
                            + "bloco,lote,prédio"),
                    "address",
                    words("地址,详细地址,标准地址,street address,morada,endereço,street,addr:street,道路,路名,街路巷,rua,"
                            + "arruamento,logradouro"),
                    "houseNumber",
                    words("门牌号,门牌,门牌号码,house number,addr:housenumber,número de polícia,número de porta,número"),
                    "alias",
                    words("别名,曾用名,俗称,aliases,other names,former name,outros nomes"),
                    "longitude",
                    words("经度,lng,lon,long"),
                    "latitude",
                    words("纬度,lat"),
                    "place",
                    words("经纬度,坐标,coordinates,coordenadas")),
            List.of(
                    new KeywordRule("place", words("经纬度")),
                    new KeywordRule("longitude", words("经度")),
                    new KeywordRule("latitude", words("纬度")),
                    new KeywordRule("alias", words("别名,曾用名")),
                    new KeywordRule("building", words("楼栋号,楼栋编号,楼幢号,楼栋名")),
                    new KeywordRule("address", words("地址,坐落")),
                    new KeywordRule("community", words("小区名,楼盘名,所属小区,所在小区"))));

    public static final ListLayout LAYOUT = new PlaceList(COLUMNS, /* takesUnreadableRows= */ false);

    private static final Pattern SEPARATOR = Pattern.compile("\\s*[、，,;；/|]\\s*");
    private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Z}]+");
    private static final Pattern ZERO_FRACTION = Pattern.compile("^(\\d+)[.,]0+$");
    private static final int MAX_ALIASES = 10;

    /// The memory of an address beside its characters. Its index outlives the import, and exists twice while it is
    /// rebuilt, so both are counted here.
    private static final int ADDRESS_BYTES = 1_400;

    private AddressTable() {}

    /// Reads the usable rows of a file that was opened with [#LAYOUT].
    public static List<ListedAddress> read(ListFile file, Surroundings city) throws IOException {
        ListedPlaces places = new ListedPlaces(file, city);
        AddressStyle style = new AddressStyle(city.country(), "");
        List<ListedAddress> addresses = new ArrayList<>();
        for (TableRow row = file.next(); row != null; row = file.next()) {
            address(file, row.with(PlaceList.cells(row)), places, style).ifPresent(addresses::add);
        }
        return addresses;
    }

    private static Optional<ListedAddress> address(
            ListFile file, TableRow row, ListedPlaces places, AddressStyle style) {
        String estate = cell(row, "community");
        String building = number(row, "building");
        String street = cell(row, "address");
        String number = number(row, "houseNumber");
        String address = endsIn(street, number) ? street : style.house(street, number);
        if (street.isEmpty() && building.isEmpty()) {
            building = number;
        }
        if (!ListedAddress.isNamed(estate, building, address)) {
            file.skip(row, "name_missing");
            return Optional.empty();
        }
        Optional<Coordinate> point = places.findOrSkip(row);
        if (point.isEmpty()) {
            return Optional.empty();
        }
        List<String> aliases = SEPARATOR
                .splitAsStream(cell(row, "alias"))
                .filter(alias -> !alias.isEmpty())
                .limit(MAX_ALIASES)
                .toList();
        ListedAddress listed = new ListedAddress(estate, building, address, aliases, point.get());
        MemoryBudget.hold(ADDRESS_BYTES + (long) Character.BYTES * (estate + building + address + aliases).length());
        file.used(row, () -> sample(listed));
        return Optional.of(listed);
    }

    /// Whether the address already ends in the house number. Some lists repeat the number in the full address.
    private static boolean endsIn(String address, String number) {
        String text =
                address.endsWith("号") && !number.endsWith("号") ? address.substring(0, address.length() - 1) : address;
        int start = text.length() - number.length();
        return text.endsWith(number) && (start == 0 || !Character.isDigit(text.charAt(start - 1)));
    }

    private static String cell(TableRow row, String field) {
        return BLANKS.matcher(row.fields().getOrDefault(field, ""))
                .replaceAll(" ")
                .strip();
    }

    /// Returns a cell's text without a zero fraction, because data tools export the number 12 as `12.0`.
    private static String number(TableRow row, String field) {
        return ZERO_FRACTION.matcher(cell(row, field)).replaceFirst("$1");
    }

    private static Map<String, String> sample(ListedAddress listed) {
        return PlaceList.sample(
                listed.point(),
                "community",
                listed.estate(),
                "building",
                listed.building(),
                "address",
                listed.address(),
                "alias",
                String.join(", ", listed.aliases()));
    }

    private static List<String> words(String commaSeparated) {
        return List.of(commaSeparated.split(",", -1));
    }
}
