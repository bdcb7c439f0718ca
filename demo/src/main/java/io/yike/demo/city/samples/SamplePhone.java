package io.yike.demo.city.samples;

import io.yike.demo.city.Players;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.api.SimulatorClient;
import io.yike.demo.city.tours.TourResident;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Verifies the phone number of the resident whom a visitor plays, because a voucher requires one. The operator
/// enters the verification code, which the sandbox provider has received.
final class SamplePhone {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final int MOST_POLLS = 20;

    /// @param earlier how many codes the phone had before this one
    private record Requested(String codeId, int earlier) {}

    private final Town town;
    private final SimulatorClient provider;

    /// A retry waits for the same code, because a phone gets only one each minute.
    private @Nullable Requested requested;

    /// @param provider the sandbox provider's URL
    /// @param key its API key
    SamplePhone(Town town, URI provider, String key) {
        this.town = town;
        this.provider = new SimulatorClient(provider, key);
    }

    /// Leaves the number to another account that has it already.
    void verify() throws IOException, InterruptedException {
        var code = requested == null ? request() : requested;
        requested = code;
        for (int poll = 0; poll < MOST_POLLS && town.waits().wait(POLL_INTERVAL); poll++) {
            var codes = codes();
            if (codes.size() > code.earlier()) {
                var proof = Map.of("codeId", code.codeId(), "code", codes.getLast());
                var path = "/v1/residents/" + Players.residentId(town.district()) + "/contacts";
                var saved = town.operator().put(path, proof, JsonNode.class);
                requested = null;
                if (!saved.refusedWith("contact_taken")) {
                    saved.get();
                }
                return;
            }
        }
        throw new ApiException("no verification code came");
    }

    private Requested request() throws IOException, InterruptedException {
        int earlier = codes().size();
        var request = Map.of("purpose", "contact", "contact", Map.of("phone", TourResident.PHONE));
        var sent = town.operator().post("/v1/codes", request, JsonNode.class).get();
        return new Requested(sent.path("codeId").asString(), earlier);
    }

    private List<String> codes() throws IOException, InterruptedException {
        var query = "/messages?to=" + URLEncoder.encode(TourResident.PHONE, StandardCharsets.UTF_8);
        return provider.get(query).findValuesAsString("code");
    }
}
