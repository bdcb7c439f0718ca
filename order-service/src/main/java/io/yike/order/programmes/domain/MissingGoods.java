package io.yike.order.programmes.domain;

import java.util.ArrayList;
import java.util.List;

/// Works out which pieces of a bag a refund for missing goods was for. A refund has an amount, but no pieces.
public final class MissingGoods {

    private MissingGoods() {}

    /// The pieces of one item in the bag.
    ///
    /// @param line the number of the order line
    /// @param cost what the member paid for these pieces, in minor units
    public record Packed(int line, String sku, int pieces, long cost) {

        private long costOf(int count) {
            return cost * count / pieces;
        }

        /// The most pieces that the amount pays for, allowing for rounding.
        private int piecesFor(long amount) {
            int count = pieces;
            while (count > 0 && costOf(count) > amount) {
                count--;
            }
            return count;
        }

        private boolean isPriceOfSome(long amount) {
            return cost > 0 && piecesFor(amount) > 0 && amount - costOf(piecesFor(amount)) <= 1;
        }
    }

    /// A refund for missing goods.
    ///
    /// @param amount in minor units
    /// @param lines the lines that it names; empty if there were none
    public record Refunded(long amount, List<Integer> lines) {}

    /// Returns the bag without the refunded pieces. If the amount can mean several items, the bag stays as it is.
    public static List<Packed> without(List<Packed> bag, Refunded refund) {
        List<Packed> named = bag.stream()
                .filter(packed -> refund.lines().isEmpty() || refund.lines().contains(packed.line()))
                .toList();
        List<Packed> rest = new ArrayList<>(bag);
        if (refund.amount() >= named.stream().mapToLong(Packed::cost).sum()) {
            rest.removeAll(named);
            return rest;
        }
        List<Packed> matching = named.size() == 1
                ? named
                : named.stream()
                        .filter(packed -> packed.isPriceOfSome(refund.amount()))
                        .toList();
        if (matching.size() == 1) {
            Packed packed = matching.getFirst();
            int left = packed.pieces() - packed.piecesFor(refund.amount());
            rest.remove(packed);
            if (left > 0) {
                rest.add(new Packed(packed.line(), packed.sku(), left, packed.costOf(left)));
            }
        }
        return rest;
    }
}
