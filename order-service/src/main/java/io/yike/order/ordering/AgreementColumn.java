package io.yike.order.ordering;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.yike.order.ordering.domain.Agreement;
import io.yike.order.ordering.domain.BuyerStatements;
import io.yike.order.ordering.domain.CityTerms;
import io.yike.order.ordering.domain.Reduction;
import io.yike.order.ordering.domain.Sourcing;
import io.yike.order.wire.Rows;
import tools.jackson.databind.json.JsonMapper;

/// Reads and writes an [Agreement] as one flat JSON object, because indexes and queries name its fields.
final class AgreementColumn {

    private static final JsonMapper JSON =
            Rows.mapper().addMixIn(Agreement.class, FlatGroups.class).build();

    interface FlatGroups {

        @JsonUnwrapped
        BuyerStatements statements();

        @JsonUnwrapped
        Reduction reduction();

        @JsonUnwrapped
        Sourcing sourcing();

        @JsonUnwrapped
        CityTerms cityTerms();
    }

    private AgreementColumn() {}

    static String write(Agreement agreement) {
        return JSON.writeValueAsString(agreement);
    }

    static Agreement read(String json) {
        return JSON.readValue(json, Agreement.class);
    }
}
