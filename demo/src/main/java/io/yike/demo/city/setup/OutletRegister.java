package io.yike.demo.city.setup;

import io.yike.demo.city.district.Address;
import io.yike.demo.city.district.District;
import io.yike.demo.city.district.Name;
import io.yike.demo.city.district.People;
import io.yike.demo.city.district.SeededRandom;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The shops that are not on the platform, as the CSV files that an office would import.
public final class OutletRegister {

    private static final String HEADER = "网点名称,英文名称,业态,详细地址,英文地址,纬度,经度,经营面积,是否连锁,营业时间,联系电话\n";
    private static final int HOUSES_TRIED = 400;
    private static final int CORNER_SHOPS = 7;

    /// A type of outlet.
    ///
    /// @param zh the type's name in a Chinese business register
    /// @param count the number of such outlets in the old town
    private record Kind(String zh, String en, int count, String hours) {}

    /// The types of outlet. The North Gate estate has one outlet of each type.
    private static final List<Kind> KINDS = List.of(
            new Kind("书店", "Bookshop", 1, "10:00-21:00"),
            new Kind("修鞋配钥匙", "Shoe Repair and Keys", 5, "08:00-18:00"),
            new Kind("健身房", "Gym", 3, "07:00-22:00"),
            new Kind("再生资源回收", "Recycling", 3, "08:00-18:00"),
            new Kind("前置仓", "Depot", 2, "06:00-23:00"),
            new Kind("咖啡", "Coffee", 5, "07:30-20:00"),
            new Kind("家政服务", "Housekeeping", 3, "08:30-17:30"),
            new Kind("快递驿站", "Parcel Point", 9, "09:00-21:00"),
            new Kind("打印复印", "Print Shop", 4, "08:30-20:00"),
            new Kind("早餐", "Breakfast", 12, "05:30-11:00"),
            new Kind("洗衣店", "Laundry", 4, "09:00-20:00"),
            new Kind("洗车店", "Car Wash", 2, "08:00-20:00"),
            new Kind("理发", "Hairdresser", 10, "09:30-21:30"),
            new Kind("综合超市", "Supermarket", 3, "08:00-22:00"),
            new Kind("菜市场", "Food Market", 2, "06:00-19:00"),
            new Kind("菜店", "Greengrocer", 8, "06:30-20:30"),
            new Kind("面包店", "Bakery", 4, "07:00-21:30"));

    private record Workshop(Name name, String trade, String hours) {}

    /// The workshops, ordered by distance from the demo resident's home, nearest first.
    private static final List<Workshop> WORKSHOPS = List.of(
            new Workshop(new Name("老周修鞋配钥匙", "Zhou's Shoe Repair and Keys"), "修鞋配钥匙", "07:30-19:00"),
            new Workshop(new Name("阿芳裁缝铺", "Fang's Alterations"), "维修点", "09:00-18:30"),
            new Workshop(new Name("大刘自行车修理", "Liu's Bicycle Repair"), "维修点", "07:00-20:00"),
            new Workshop(new Name("小郑手机维修", "Zheng's Phone Repair"), "维修点", "10:00-21:00"),
            new Workshop(new Name("顺达家电维修", "Shunda Appliance Repair"), "维修点", "08:30-18:00"));

    private OutletRegister() {}

    static String ofDistrict(District district) {
        var northGate = district.streets().estate().houses();
        var lines = new ArrayList<String>();
        for (int at = 0; at < KINDS.size(); at++) {
            var kind = KINDS.get(at);
            var name = new Name("北门" + kind.zh(), "North Gate " + kind.en());
            lines.add(line(name, kind.zh(), kind.hours(), northGate.get(at % northGate.size()), name.zh()));
        }
        for (var kind : KINDS) {
            for (int number = 1; number <= kind.count(); number++) {
                var owner = People.surname(lines.size());
                var name = new Name(owner.zh() + "记" + kind.zh(), owner.en() + "'s " + kind.en());
                var house = district.streets().house(SeededRandom.of(district.seed(), "outlet/" + kind.zh() + number));
                lines.add(line(name, kind.zh(), kind.hours(), house, "老城%s%d号店".formatted(kind.zh(), number)));
            }
        }
        return HEADER + String.join("", lines);
    }

    /// Returns the CSV file of convenience stores across the North Gate estate.
    public static String ofCornerShops(District district) {
        var houses = district.streets().estate().houses();
        return IntStream.range(0, CORNER_SHOPS)
                .mapToObj(at -> {
                    var owner = People.surname(at);
                    var name = new Name(owner.zh() + "家便利店", owner.en() + "'s Corner Shop");
                    var house = houses.get((2 * at + 1) * houses.size() / (2 * CORNER_SHOPS));
                    return line(name, "便利店", "07:00-23:00", house, name.zh());
                })
                .collect(Collectors.joining("", HEADER, ""));
    }

    /// Returns the CSV file of a cobbler and other workshops within a short walk of that home.
    static String ofWorkshops(District district, Coordinate home) {
        var random = SeededRandom.of(district.seed(), "workshops");
        var houses = IntStream.range(0, HOUSES_TRIED)
                .mapToObj(_ -> district.streets().house(random))
                .distinct()
                .sorted(Comparator.comparingDouble(house -> house.point().metresTo(home)))
                .toList();
        return IntStream.range(0, WORKSHOPS.size())
                .mapToObj(at -> {
                    var shop = WORKSHOPS.get(at);
                    return line(
                            shop.name(),
                            shop.trade(),
                            shop.hours(),
                            houses.get(at),
                            shop.name().zh());
                })
                .collect(Collectors.joining("", HEADER, ""));
    }

    /// @param key determines the floor area, the chain and the phone number
    private static String line(Name name, String trade, String hours, Address house, String key) {
        int some = Math.floorMod(key.hashCode(), 10);
        return String.format(
                Locale.ROOT,
                "%s,%s,%s,%s,\"%s\",%.6f,%.6f,%d,%s,%s,199007%05d\n",
                name.zh(),
                name.en(),
                trade,
                house.text(),
                house.english(),
                house.point().latitude(),
                house.point().longitude(),
                20 * (some + 1),
                some < 3 ? "是" : "否",
                hours,
                Math.floorMod(name.en().hashCode(), 100_000));
    }
}
