package io.yike.order.settlement;

import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The names of ledger accounts. Every account is settled with the city, except that of a fleet's courier,
/// `fleet:ID/courier:ID`. That one is settled with the fleet, and its counter account is `payroll:ID`.
public final class Parties {

    /// The city's account. It earns the commission, and is the seller of orders that no platform placed.
    public static final String CITY = "city";

    public static final String PROVIDER = "provider";
    public static final String CREDIT = "recycling_credit";

    /// Card payments at the door, which the terminals' bank owes the city.
    public static final String CARD_TERMINAL = "card_terminal";

    /// Cash refunds that have not been paid.
    public static final String REFUNDS_DUE = "refunds_due";

    /// Money that the city has received or paid.
    public static final String TREASURY = "treasury";

    static final String STORE = "store:";
    static final String FLEET = "fleet:";
    static final String COURIER = "courier:";
    static final String PAYROLL = "payroll:";

    private static final Pattern PARTY = Pattern.compile("(store|fleet|courier|platform|resident):[^/]+");

    private Parties() {}

    /// Whether the account is that of a party that settles with the city. A fleet's courier settles with the fleet.
    public static boolean isParty(String account) {
        return PARTY.matcher(account).matches();
    }

    public static String store(UUID id) {
        return STORE + id;
    }

    /// The account that is paid for a courier's trip: that of the fleet, if there is one.
    public static String carrier(UUID courierId, @Nullable UUID fleetId) {
        return fleetId == null ? COURIER + courierId : FLEET + fleetId;
    }

    static String ofFleetCourier(String fleet, String courier) {
        return fleet + "/" + courier;
    }

    static String payroll(String fleet) {
        return PAYROLL + fleet.substring(FLEET.length());
    }

    /// The party that an account belongs to, as the API names it.
    static String owner(String account) {
        return account.substring(account.indexOf('/') + 1);
    }

    /// The fleet that an account is settled with; null if it is settled with the city.
    static @Nullable String fleetOf(String account) {
        int slash = account.indexOf('/');
        return slash < 0 ? null : account.substring(0, slash);
    }

    static boolean isCarrier(String account) {
        return account.startsWith(FLEET) || account.startsWith(COURIER);
    }

    static boolean isFleet(String account) {
        return account.startsWith(FLEET) && fleetOf(account) == null;
    }
}
