package io.yike.facts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.Currency;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;

/// The settings that are amounts of money, and whose defaults therefore depend on the city's currency.
public enum Amount {
    DELIVERY_FEE("delivery-fee", "order", "terms.fee.base", "4", "1", "Delivery fee for the first kilometre."),
    DELIVERY_FEE_PER_KM(
            "delivery-fee-per-km", "order", "terms.fee.per-kilometre", "1", "0.2", "For each further kilometre."),
    FREE_DELIVERY_ABOVE(
            "free-delivery-above", "order", "terms.fee.free-above", "99", "20", "Goods above which delivery is free."),
    CANCELLATION_FEE_CAP(
            "cancellation-fee-cap",
            "order",
            "terms.cancelling.at-most",
            "20",
            "4",
            "The most that cancelling an accepted order costs before it is packed."),
    COURIER_PAY("courier-pay", "dispatch", "pay.base", "3", "0.8", "A courier's pay for the first kilometre."),
    COURIER_PAY_PER_KM(
            "courier-pay-per-km", "dispatch", "pay.per-kilometre", "1", "0.2", "For each further kilometre."),
    LARGEST_ORDER("largest-order", "order", "basket.largest-total", "100000", "5000", "The largest total of an order."),
    LARGEST_DECLARED_VALUE(
            "largest-declared-value",
            "order",
            "basket.largest-declared-value",
            "500",
            "60",
            "The largest value of goods for which a store only calls a courier."),
    TAKE_BACK_FROM(
            "take-back-from",
            "order",
            "basket.take-back-from",
            "100",
            "8",
            "The lowest price of a line for which an old appliance is taken back."),
    PICKUP_PER_FLOOR(
            "pickup-per-floor",
            "recycling",
            "pickups.carry-per-floor",
            "5",
            "1",
            "Bulky pickups: carrying down one floor without a lift."),
    PICKUP_ASSISTED(
            "pickup-assisted",
            "recycling",
            "pickups.assisted",
            "20",
            "4",
            "Bulky pickups: the fee if the resident cannot help to carry.");

    private static final Properties USUAL_FEES = loadUsualFees();
    private static final String UNKNOWN_FEE = "3";

    private final String name;
    private final String owner;
    private final String property;
    private final String yuan;
    private final String deliveryFees;
    private final String description;

    /// @param yuan the default in CNY
    /// @param deliveryFees the default in another currency, as a multiple of that currency's usual delivery fee
    Amount(String name, String owner, String property, String yuan, String deliveryFees, String description) {
        this.name = name;
        this.owner = owner;
        this.property = property;
        this.yuan = yuan;
        this.deliveryFees = deliveryFees;
        this.description = description;
    }

    /// The key in `yike.yaml`, whose value is in major units.
    public String key() {
        return "tariffs." + name;
    }

    /// The service that uses this amount, such as `order-service`.
    public String service() {
        return owner + "-service";
    }

    /// The name of the service property that receives this amount, in minor units.
    public String property() {
        return "yike." + owner + "." + property;
    }

    public String description() {
        return description;
    }

    /// A sensible starting value, in major units.
    public BigDecimal startingValue(Currency currency) {
        BigDecimal value = currency.getCurrencyCode().equals("CNY")
                ? new BigDecimal(yuan)
                : new BigDecimal(Objects.requireNonNullElse(
                                USUAL_FEES.getProperty(currency.getCurrencyCode()), UNKNOWN_FEE))
                        .multiply(new BigDecimal(deliveryFees));
        return value.setScale(currency.getDefaultFractionDigits(), RoundingMode.HALF_UP);
    }

    /// Whether the starting values fit the currency. If not, the operator must review them.
    public static boolean areKnownFor(Currency currency) {
        return USUAL_FEES.containsKey(currency.getCurrencyCode());
    }

    public static Optional<Amount> find(String key) {
        return Arrays.stream(values()).filter(each -> each.key().equals(key)).findAny();
    }

    private static Properties loadUsualFees() {
        try (var in = Objects.requireNonNull(Amount.class.getResourceAsStream("delivery-fees.properties"))) {
            var fees = new Properties();
            fees.load(in);
            return fees;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
