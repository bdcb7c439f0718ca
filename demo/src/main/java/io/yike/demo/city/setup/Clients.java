package io.yike.demo.city.setup;

import io.yike.cli.ClientCredentials;
import io.yike.contracts.identity.model.ClientPageJson;
import io.yike.contracts.identity.model.ClientSecretJson;
import io.yike.contracts.identity.model.ClientWithSecretJson;
import io.yike.contracts.identity.model.NewClientJson;
import io.yike.contracts.identity.model.RoleJson;
import io.yike.demo.city.Registry;
import io.yike.demo.city.api.ApiClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Creates the API clients of the demo city's people and devices, and stores their credentials in the registry.
public final class Clients {

    private static final int PAGE = 200;

    private final ApiClient operator;
    private final Registry registry;
    private final UnaryOperator<String> key;
    private final Map<String, String> idsByName = new HashMap<>();

    private Clients(ApiClient operator, Registry registry, UnaryOperator<String> key) {
        this.operator = operator;
        this.registry = registry;
        this.key = key;
    }

    /// Loads the list of the existing clients.
    ///
    /// @param key returns the idempotency key for the name of the thing to create
    public static Clients load(ApiClient operator, Registry registry, UnaryOperator<String> key) {
        var clients = new Clients(operator, registry, key);
        String cursor = null;
        do {
            var page = operator.get(
                            "/v1/clients?limit=" + PAGE + (cursor == null ? "" : "&cursor=" + cursor),
                            ClientPageJson.class)
                    .get();
            page.getItems().forEach(each -> clients.idsByName.put(each.getName(), each.getClientId()));
            cursor = page.getNextCursor();
        } while (cursor != null);
        return clients;
    }

    /// Creates a client unless the registry has it. If the client exists but the registry lacks its secret, rotates the
    /// secret.
    ///
    /// @param owner the name of the person or organisation for which the client acts
    public void ensureClient(String owner, @Nullable UUID organisationId, List<RoleJson> roles, List<String> parties) {
        if (registry.client(owner) != null) {
            return;
        }
        String name = owner + " system";
        var id = idsByName.get(name);
        if (id == null) {
            var created = operator.post(
                            "/v1/clients",
                            key.apply("client-" + owner),
                            new NewClientJson(name)
                                    .organisationId(organisationId)
                                    .roles(roles)
                                    .parties(parties),
                            ClientWithSecretJson.class)
                    .get();
            registry.put(owner, new ClientCredentials(created.getClientId(), secret(created.getClientSecret())));
        } else {
            var rotated = operator.post(
                            "/v1/clients/" + id + "/secret",
                            "city-" + UUID.randomUUID(),
                            Map.of(),
                            ClientSecretJson.class)
                    .get();
            registry.put(owner, new ClientCredentials(id, rotated.getClientSecret()));
        }
        registry.save();
    }

    private static String secret(@Nullable String secret) {
        return Objects.requireNonNull(secret, "a client that keeps a secret was given none");
    }
}
