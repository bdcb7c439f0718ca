package io.yike.order.programmes.adapter;

import io.yike.contracts.identity.client.ResidentContactsApi;
import io.yike.contracts.identity.model.ResidentPhonesJson;
import io.yike.kit.http.ServiceClients;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Requests from identity-service which residents have verified which phone numbers.
@Component
class ResidentAccounts {

    private static final int PHONES_AT_ONCE = 1_000;

    private final ResidentContactsApi identity;

    ResidentAccounts(ServiceClients clients) {
        this.identity = clients.create(ResidentContactsApi.class, "identity-service");
    }

    /// Returns resident ids by phone number. Do not call it in a transaction.
    ///
    /// @throws io.yike.kit.problem.ServiceUnavailable if identity-service does not respond
    Map<String, UUID> byPhone(List<String> phones) {
        Map<String, UUID> accounts = new HashMap<>();
        for (int from = 0; from < phones.size(); from += PHONES_AT_ONCE) {
            List<String> phoneBatch = phones.subList(from, Math.min(phones.size(), from + PHONES_AT_ONCE));
            accounts.putAll(Objects.requireNonNull(identity.matchResidentsByPhone(new ResidentPhonesJson(phoneBatch))
                            .getBody())
                    .getResidentIds());
        }
        return accounts;
    }
}
