package io.yike.order.rounds.domain;

/// What an organiser has handed over, earned and taken. Amounts are in minor units.
///
/// @param goods the store's price of the goods that were handed over
/// @param refunds the store's price of the goods that were refunded
public record OrganiserFigures(int bags, long goods, long refunds, long share, long cashTaken) {

    public static final OrganiserFigures NONE = new OrganiserFigures(0, 0, 0, 0, 0);

    private static final long BASIS_POINTS = 10_000;

    /// Returns the figures of one day at one rate. The share is rounded once, so that both parties can check it by
    /// hand,
    /// and alike for both signs, so that refunding a whole day takes back exactly its share.
    public static OrganiserFigures atRate(int shareBasisPoints, int bags, long goods, long refunds, long cashTaken) {
        long net = goods - refunds;
        long share = Long.signum(net) * ((Math.abs(net) * shareBasisPoints + BASIS_POINTS / 2) / BASIS_POINTS);
        return new OrganiserFigures(bags, goods, refunds, share, cashTaken);
    }

    public OrganiserFigures plus(OrganiserFigures other) {
        return new OrganiserFigures(
                bags + other.bags,
                goods + other.goods,
                refunds + other.refunds,
                share + other.share,
                cashTaken + other.cashTaken);
    }

    /// Negative if the store owes the organiser.
    public long owedToStore() {
        return cashTaken - share;
    }
}
