package io.yike.payments.adapter.wechatpay;

import io.yike.payments.adapter.Json;
import io.yike.payments.adapter.Texts;
import io.yike.payments.adapter.UnusableResponse;
import io.yike.payments.checkout.Checkout;
import io.yike.payments.checkout.Handover;
import io.yike.payments.checkout.ShippingProvider;
import io.yike.payments.checkout.ShippingStatus;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// WeChat's shipping management (发货信息管理) for the payments of a mini program.
///
/// A second report counts as the only allowed correction, so every report follows a query. The query also returns
/// the payer's openid, which Yike therefore need not keep.
///
/// Three assumptions are unconfirmed. WeChat accepts bookings, recycling pickups and fees as virtual goods. It accepts
/// the seller's name as the description of the goods. A service provider's own merchant id cannot be bound to a mini
/// program whose trade WeChat manages.
final class WechatShipping implements ShippingProvider {

    private static final String BASE = "/wxa/sec/order/";
    private static final String NOT_FOUND = "10060001";
    private static final int BY_TRANSACTION_ID = 2;
    private static final int SINGLE_SHIPMENT = 1;
    private static final int ADVANCE_SALE = 1;
    private static final int MAX_DESCRIPTION_BYTES = 120;

    // An advance sale ships more than 15 and at most 330 days after its payment. Earlier shipping is not declared.
    private static final Duration ADVANCE_SALE_AFTER = Duration.ofDays(15);
    private static final Duration ADVANCE_SALE_WITHIN = Duration.ofDays(330);

    // The values of "order_state".
    private static final int AWAITS_SHIPPING = 1;
    private static final int SHIPPED = 2;
    private static final int RECEIVED = 3;
    private static final int COMPLETED = 4;
    private static final int REFUNDED = 5;
    private static final int AWAITS_SETTLEMENT = 6;

    private final WechatMiniProgramApi api;
    private final Clock clock;

    WechatShipping(WechatMiniProgramApi api, Clock clock) {
        this.api = api;
        this.clock = clock;
    }

    @Override
    public ShippingStatus report(Checkout checkout, Handover handover) {
        try {
            if (!isTradeManaged()) {
                return new ShippingStatus.NotFrozen();
            }
            JsonNode order = query(checkout);
            ShippingStatus status = status(order);
            if (!(status instanceof ShippingStatus.Unreported)) {
                return status;
            }
            return switch (handover) {
                case Handover.Done done -> upload(checkout, done, Json.requiredText(order, "/openid"));
                case Handover.Expected(Instant at) -> postpone(checkout, Json.requiredLong(order, "/pay_time"), at);
            };
        } catch (UnusableResponse e) {
            return failure(e);
        }
    }

    @Override
    public ShippingStatus find(Checkout checkout) {
        try {
            return status(query(checkout));
        } catch (UnusableResponse e) {
            return failure(e);
        }
    }

    /// Not cached: WeChat can begin to manage the trade at any time, and a skipped report would leave money frozen.
    private boolean isTradeManaged() throws UnusableResponse {
        JsonNode managed = api.post(BASE + "is_trade_managed", Json.object().put("appid", api.app()))
                .path("is_trade_managed");
        if (!managed.isBoolean()) {
            throw new UnusableResponse("the response has no valid /is_trade_managed");
        }
        return managed.booleanValue();
    }

    private JsonNode query(Checkout checkout) throws UnusableResponse {
        String id = Objects.requireNonNull(checkout.transactionId());
        JsonNode order = api.post(BASE + "get_order", Json.object().put("transaction_id", id))
                .path("order");
        Json.requireEqual(order, "/transaction_id", id);
        return order;
    }

    private ShippingStatus upload(Checkout checkout, Handover.Done handover, String openid) throws UnusableResponse {
        int logisticsType = switch (handover) {
            case DELIVERED -> 2;
            case WITHOUT_GOODS -> 3;
            case COLLECTED -> 4;
        };
        ObjectNode report = Json.object()
                .put("logistics_type", logisticsType)
                .put("delivery_mode", SINGLE_SHIPMENT)
                .put("upload_time", WechatPay.TIME.format(clock.instant()));
        report.putObject("order_key")
                .put("order_number_type", BY_TRANSACTION_ID)
                .put("transaction_id", checkout.transactionId());
        report.putArray("shipping_list")
                .addObject()
                .put("item_desc", Texts.line(checkout.description(), MAX_DESCRIPTION_BYTES, checkout.reference()));
        report.putObject("payer").put("openid", openid);
        api.post(BASE + "upload_shipping_info", report);
        return new ShippingStatus.Reported();
    }

    private ShippingStatus postpone(Checkout checkout, long paidAt, Instant until) throws UnusableResponse {
        if (until.getEpochSecond() <= paidAt + ADVANCE_SALE_AFTER.toSeconds()) {
            return new ShippingStatus.Unreported();
        }
        api.post(
                BASE + "opspecialorder",
                Json.object()
                        .put("order_id", checkout.transactionId())
                        .put("type", ADVANCE_SALE)
                        .put("delay_to", Math.min(until.getEpochSecond(), paidAt + ADVANCE_SALE_WITHIN.toSeconds())));
        return new ShippingStatus.Unreported();
    }

    private static ShippingStatus status(JsonNode order) {
        int state = order.path("order_state").asInt(0);
        boolean hasComplaint = order.path("in_complaint").asBoolean(false);
        return switch (state) {
            case AWAITS_SHIPPING -> new ShippingStatus.Unreported();
            case SHIPPED, AWAITS_SETTLEMENT -> new ShippingStatus.Reported();
            case RECEIVED -> hasComplaint ? new ShippingStatus.Reported() : new ShippingStatus.NotFrozen();
            case COMPLETED, REFUNDED -> new ShippingStatus.NotFrozen();
            default -> new ShippingStatus.Unknown("unexpected order_state " + state);
        };
    }

    private static ShippingStatus failure(UnusableResponse e) {
        return e.code().equals(NOT_FOUND) ? new ShippingStatus.Absent() : new ShippingStatus.Unknown(e.reason());
    }
}
