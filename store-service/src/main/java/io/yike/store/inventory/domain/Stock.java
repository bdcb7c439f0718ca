package io.yike.store.inventory.domain;

/// The stock of one item at one store.
///
/// The store's count is `onHand − shortage`. If accepted orders need more than was counted, `onHand` stays at
/// `reserved` and the difference is the shortage, until a receipt, a count or the end of an order clears it.
///
/// An uncounted item has a number too, because ranking, the database's constraints and released clients need one.
///
/// @param onHand never below `reserved`
/// @param shortage above 0 only while `onHand` equals `reserved`
/// @param uncounted whether the store does not count the item; `onHand` is then a large figure that sales do not lower
public record Stock(int onHand, int reserved, int shortage, boolean uncounted) {

    /// The maximum stock of an item. It is more than any store holds, and keeps sums far from overflow.
    public static final int MAX_QUANTITY = 100_000_000;

    /// The `onHand` of an item that is not counted. It is the largest count that a client can send back.
    public static final int PLENTY = 1_000_000;

    public static final Stock NONE = new Stock(0, 0, 0);

    public Stock {
        if (reserved < 0
                || reserved > onHand
                || onHand > MAX_QUANTITY
                || shortage < 0
                || shortage > onHand
                || (shortage > 0 && onHand != reserved)) {
            throw new IllegalArgumentException(
                    "Invalid stock: on hand " + onHand + ", reserved " + reserved + ", shortage " + shortage);
        }
    }

    public Stock(int onHand, int reserved, int shortage) {
        this(onHand, reserved, shortage, false);
    }

    /// Returns the stock of a counted or an uncounted item with the same reservations. Counting starts at zero.
    public Stock withUncounted(boolean isUncounted) {
        return isUncounted == uncounted ? this : new Stock(0, 0, 0, isUncounted).of(0, reserved);
    }

    public int available() {
        return onHand - reserved;
    }

    public int counted() {
        return onHand - shortage;
    }

    public boolean canReserve(int pieces, int safetyStock) {
        return available() - safetyStock >= pieces;
    }

    public Stock reserve(int pieces) {
        return uncounted ? reserveRegardless(pieces) : new Stock(onHand, reserved + pieces, shortage);
    }

    /// Reserves goods that the buyer already has. Missing pieces are recorded as a shortage instead of being refused.
    public Stock reserveRegardless(int pieces) {
        return of(counted(), reserved + pieces);
    }

    /// Makes reserved pieces available again.
    public Stock release(int pieces) {
        return of(counted(), reserved - pieces);
    }

    /// Removes reserved pieces that have left the store, even if the count was lower.
    public Stock sell(int pieces) {
        return of(Math.max(0, counted() - pieces), reserved - pieces);
    }

    /// Sets the stock to a count that includes the reserved pieces. It has no effect on an uncounted item.
    public Stock count(int pieces) {
        return of(pieces, reserved);
    }

    private Stock of(int counted, int reserved) {
        if (uncounted) {
            return new Stock(Math.clamp(2L * reserved, PLENTY, MAX_QUANTITY), reserved, 0, true);
        }
        return counted >= reserved
                ? new Stock(counted, reserved, 0)
                : new Stock(reserved, reserved, reserved - counted);
    }
}
