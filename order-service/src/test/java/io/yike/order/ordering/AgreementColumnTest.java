package io.yike.order.ordering;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.order.ordering.domain.Agreement;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class AgreementColumnTest {

    private static final String STORED = """
            {"discount": {"amount": 200, "currency": "CNY"},
             "totalAtMost": {"amount": 1500, "currency": "CNY"},
             "testRun": {"course": "DELIVERED", "paused": true},
             "cancellation": {"percentOfGoods": 10, "atMost": 500, "laterAtMost": "PT5M"},
             "settlement": {"deliveryTariff": {"amount": 400, "currency": "CNY"}, "commissionBasisPoints": 250},
             "quoted": {"storeId": null, "pricedAtStoreId": null, "promiseAt": "2027-01-10T08:00:00.000001Z",
                        "storePriceLimit": null, "slot": null},
             "namedStore": {"id": "00000000-0000-0000-0000-000000000001", "name": "Corner", "payee": true,
                            "except": [], "roundId": null, "meal": null},
             "ageConfirmed": false,
             "programme": null,
             "amendments": null,
             "cardAtDoor": true,
             "coupon": null,
             "chainId": "00000000-0000-0000-0000-000000000002",
             "pickupPlace": null}
            """;

    @Test
    void keepsTheFlatFormatThatQueriesAndTheLastReleaseRead() {
        String written = AgreementColumn.write(AgreementColumn.read(STORED));

        assertThat(JsonMapper.shared().readTree(written))
                .isEqualTo(JsonMapper.shared().readTree(STORED));
    }

    @Test
    void readsAbsentAndUnknownFieldsAsNothing() {
        assertThat(AgreementColumn.read("{}")).isEqualTo(Agreement.EMPTY);
        assertThat(AgreementColumn.read("{\"ofALaterRelease\": {\"a\": 1}}")).isEqualTo(Agreement.EMPTY);
    }
}
