package io.yike.order.wire;

import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.model.PortionsJson;
import io.yike.contracts.order.model.PriceJson;
import io.yike.contracts.order.model.WeekdayJson;
import io.yike.facts.PhoneNumbers;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import io.yike.travel.Datum;
import java.time.DayOfWeek;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Converts amounts and coordinates between the API and the domain, and creates 422 problems.
public final class Wire {

    private Wire() {}

    public static MoneyJson money(Money money) {
        return new MoneyJson(money.amount(), money.currency());
    }

    public static @Nullable MoneyJson moneyOrNull(@Nullable Money money) {
        return money == null ? null : money(money);
    }

    /// Converts an optional price of a request.
    public static @Nullable Money amountOrNull(@Nullable PriceJson price) {
        return price == null ? null : new Money(price.getAmount(), price.getCurrency());
    }

    public static GeoPointJson point(Coordinate coordinate) {
        return new GeoPointJson(coordinate.latitude(), coordinate.longitude()).datum(GeoPointJson.DatumEnum.WGS84);
    }

    /// Converts a point of any datum to WGS 84, which the rest of the service uses.
    public static Coordinate coordinate(GeoPointJson point) {
        return Datum.convert(point.getLat(), point.getLng(), point.getDatum());
    }

    /// Converts the days of a request, sorted and without repetitions.
    public static List<DayOfWeek> weekdays(@Nullable List<WeekdayJson> days) {
        return days == null
                ? List.of()
                : days.stream()
                        .map(day -> DayOfWeek.valueOf(day.name()))
                        .distinct()
                        .sorted()
                        .toList();
    }

    public static List<WeekdayJson> weekdaysJson(List<DayOfWeek> days) {
        return days.stream().map(day -> WeekdayJson.valueOf(day.name())).toList();
    }

    /// Converts the portions of a request to quantities by SKU, in the request's sequence.
    ///
    /// @throws ProblemException 422 if an item is listed twice
    public static Map<String, Integer> portions(@Nullable List<PortionsJson> portions, String field) {
        Map<String, Integer> bySku = new LinkedHashMap<>();
        for (PortionsJson each : Objects.requireNonNullElse(portions, List.<PortionsJson>of())) {
            if (bySku.put(each.getSku(), each.getQuantity()) != null) {
                throw refused("duplicate_sku", "An item is listed twice", field);
            }
        }
        return bySku;
    }

    public static List<PortionsJson> portionsJson(Map<String, Integer> bySku) {
        return new TreeMap<>(bySku)
                .entrySet().stream()
                        .map(each -> new PortionsJson(each.getKey(), each.getValue()))
                        .toList();
    }

    /// Returns the 422 problem for a request that breaks a rule.
    ///
    /// @param field the path of the offending request field
    public static ProblemException refused(String code, String title, @Nullable String field) {
        return new ProblemException(
                field == null
                        ? Problem.unprocessable(code, title)
                        : Problem.unprocessable(code, title, new FieldProblem(field, code, null)));
    }

    /// Returns the phone number as it is dialled, or rejects one that no courier could call.
    public static String phone(String field, String e164) {
        return PhoneNumbers.callable(e164)
                .orElseThrow(() -> new ProblemException(
                        Problem.malformed(field, "malformed", "must be a phone number that can exist")));
    }

    /// Returns the ids of the caller's parties in a role. Ids that are not UUIDs are ignored.
    public static Set<UUID> partyIds(Caller caller, Role role) {
        return caller.idsOf(role).stream()
                .filter(id -> id.matches("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}"))
                .map(UUID::fromString)
                .collect(Collectors.toUnmodifiableSet());
    }
}
