package io.yike.demo.city;

import io.yike.cli.ClientCredentials;
import io.yike.cli.engine.Folders;
import io.yike.demo.DemoCity.SampleRequests;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.district.District;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import tools.jackson.databind.json.JsonMapper;

/// Writes the credentials and ids with which the docs page fills in its example calls, so that a copied call works in
/// this city.
final class DocsExamples {

    private static final JsonMapper JSON = JsonMapper.shared();

    private DocsExamples() {}

    /// @param samples request bodies that the city can serve
    static void fill(StackAddresses stack, District district, Registry registry, SampleRequests samples) {
        var shop = Players.shop(district);
        var values = new LinkedHashMap<String, String>();
        values.put("platform", login(stack.platform()));
        values.put("operator", login(stack.operator()));
        values.put("shop", login(registry.getClient(shop.chain().title())));
        values.put(
                "fleet",
                login(registry.getClient(Players.rider(district).fleet().title())));
        values.put("keeper", login(registry.getClient(SharedFacilities.KEEPER)));
        values.put("storeId", registry.getId(RegistryKeys.of(shop)).toString());
        values.put("facilityId", registry.getId(SharedFacilities.HOUSE).toString());
        values.put("quote", samples.quote());
        values.put("order", samples.order());
        try {
            Folders.writePrivate(stack.docs(), JSON.writeValueAsString(values));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// Formats the credentials for `curl -u`.
    private static String login(ClientCredentials client) {
        return client.clientId() + ":" + client.clientSecret();
    }
}
