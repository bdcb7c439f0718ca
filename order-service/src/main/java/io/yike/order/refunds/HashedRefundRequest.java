package io.yike.order.refunds;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.yike.contracts.common.model.RefundItemJson;
import io.yike.contracts.order.model.FaultJson;
import io.yike.contracts.order.model.RefundAmountJson;
import io.yike.contracts.order.model.RefundReasonJson;
import io.yike.contracts.order.model.RefundRequestJson;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A refund request as it is hashed for its idempotency key. Release 4 required `fault` and had no lists, so the
/// generated class now writes other JSON for the same request.
@JsonPropertyOrder({"reason", "fault", "amount", "bearer", "items", "lines"})
record HashedRefundRequest(
        RefundReasonJson reason,
        @Nullable FaultJson fault,
        @Nullable RefundAmountJson amount,
        @Nullable String bearer,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<RefundItemJson> items,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<Integer> lines) {

    static HashedRefundRequest of(RefundRequestJson request) {
        return new HashedRefundRequest(
                request.getReason(),
                request.getFault(),
                request.getAmount(),
                request.getBearer(),
                request.getItems(),
                request.getLines());
    }
}
