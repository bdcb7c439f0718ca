package io.yike.platformtests.model;

import static io.yike.platformtests.model.District.OPERATOR;
import static io.yike.platformtests.model.Sale.amount;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.platformtests.model.Coupons.Campaign;
import io.yike.platformtests.model.Coupons.Coupon;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// Once all orders have ended, each coupon has paid for at most one of them. The store has what the buyer and the
/// voucher's payer paid for its goods, and the report says so.
record CouponPromise(District district, Campaign campaign) {

    void check() {
        long paid = 0;
        long goods = 0;
        int used = 0;
        for (Coupon coupon : campaign.coupons()) {
            List<Sale> charged =
                    coupon.sales.stream().filter(district.coupons::isHeldBy).toList();
            assertThat(charged).as("A coupon is spent once").hasSizeLessThan(2);
            used += charged.size();
            for (Sale sale : coupon.sales) {
                long voucher = -posted(sale, campaign.payer(), "coupon", "coupon_refund");
                assertThat(voucher)
                        .as("What the voucher of %s costs its payer", sale)
                        .isBetween(0L, charged.contains(sale) ? campaign.amount() : 0);
                paid += voucher;
                goods += charged.contains(sale) ? checkStoresShare(sale, voucher) : 0;
            }
        }
        JsonNode report = district.services
                .orders
                .get(OPERATOR, campaign.path() + "/report")
                .ok();
        assertThat(report.path("used").asInt())
                .as("The used coupons in %s", report)
                .isEqualTo(used);
        assertThat(amount(report, "goods")).as("The goods in %s", report).isEqualTo(goods);
        if (!campaign.payer().equals("store")) {
            assertThat(amount(report, "paid"))
                    .as("The amount paid in %s", report)
                    .isEqualTo(paid);
        }
    }

    private long checkStoresShare(Sale sale, long voucher) {
        long share = posted(sale, sale.shop.party(), "goods", "refund");
        assertThat(share)
                .as("The store gets what the buyer and the voucher pay for %s", sale)
                .isEqualTo(district.coupons.goodsCharged(sale) + voucher);
        return share;
    }

    private long posted(Sale sale, String party, String code, String reversal) {
        return Long.parseLong(district.services
                .orders
                .sql()
                .rows("""
                        select coalesce(sum(amount), 0)
                        from ledger_entry join ledger_journal journal on journal.id = journal_id
                        where reference = ? and party = ? and code in (?, ?)""", sale.id, party, code, reversal)
                .getFirst()
                .getFirst());
    }
}
