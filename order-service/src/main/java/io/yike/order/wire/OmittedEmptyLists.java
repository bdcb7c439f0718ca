package io.yike.order.wire;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.yike.contracts.order.model.AllowanceJson;
import io.yike.contracts.order.model.NewRefundClaimJson;
import io.yike.contracts.order.model.NewRoundJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.OrderMoneyJson;
import io.yike.contracts.order.model.ProgrammeJson;
import io.yike.contracts.order.model.ProgrammeTermsJson;
import io.yike.contracts.order.model.QuoteJson;
import io.yike.contracts.order.model.QuoteRequestJson;
import io.yike.contracts.order.model.RefundJson;
import io.yike.contracts.order.model.RefundRequestJson;
import io.yike.contracts.order.model.RoundJson;
import java.util.List;
import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Omits lists that earlier releases do not have while they are empty. Idempotency stores a request's hash and
/// its response, and during an upgrade a retry may reach an instance of either release.
@Component
class OmittedEmptyLists implements JsonMapperBuilderCustomizer {

    interface ExceptStoreIds {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<?> getExceptStoreIds();
    }

    interface Lines {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<?> getLines();
    }

    interface ItemsAndLines extends Lines {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<?> getItems();
    }

    interface Alternatives {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<?> getNotCarried();

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<?> getLaterSlots();

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<?> getDebts();
    }

    interface Portions {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<?> getPortions();

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<?> getPortionsLeft();
    }

    interface Weekdays {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<?> getWeekdays();
    }

    interface Taxes {

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<?> getTaxes();
    }

    @Override
    public void customize(JsonMapper.Builder json) {
        json.addMixIn(OrderJson.class, ExceptStoreIds.class)
                .addMixIn(QuoteRequestJson.class, ExceptStoreIds.class)
                .addMixIn(QuoteJson.class, Alternatives.class)
                .addMixIn(NewRoundJson.class, Portions.class)
                .addMixIn(RoundJson.class, Portions.class)
                .addMixIn(ProgrammeTermsJson.class, Weekdays.class)
                .addMixIn(ProgrammeJson.class, Weekdays.class)
                .addMixIn(AllowanceJson.class, Weekdays.class)
                .addMixIn(OrderMoneyJson.class, Taxes.class)
                .addMixIn(RefundRequestJson.class, ItemsAndLines.class)
                .addMixIn(RefundJson.class, Lines.class)
                .addMixIn(NewRefundClaimJson.class, Lines.class);
    }
}
