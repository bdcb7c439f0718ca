package io.yike.order.adapter;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.yike.kit.http.ServiceClients;
import io.yike.order.programmes.Members;
import io.yike.order.programmes.Programmes;
import io.yike.order.programmes.domain.Member;
import io.yike.order.programmes.domain.Programme;
import io.yike.order.quoting.domain.BasketRules.BasketInput;
import io.yike.order.quoting.domain.RequestedLine;
import io.yike.order.rounds.Rounds;
import io.yike.order.rounds.domain.Round;
import io.yike.order.rounds.domain.RoundTerms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.service.annotation.GetExchange;

/// Replaces scanned barcodes with the SKUs under which a round or a programme lists its goods. store-service resolves
/// the barcodes of other orders itself. Do not call it in a transaction.
@Component
class ResolveBarcodes {

    private static final Pattern BARCODE = Pattern.compile("[0-9]+");

    private final Rounds rounds;
    private final Programmes programmes;
    private final Members members;
    private final Items items;

    ResolveBarcodes(Rounds rounds, Programmes programmes, Members members, ServiceClients clients) {
        this.rounds = rounds;
        this.programmes = programmes;
        this.members = members;
        this.items = clients.create(Items.class, "store-service");
    }

    interface Items {

        @GetExchange("/v1/stores/{storeId}/items/{code}")
        @Nullable Item getItem(@PathVariable("storeId") UUID storeId, @PathVariable("code") String code);
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Item(String sku) {}

    /// Returns the basket with its barcodes resolved, or unchanged if it is in no round and under no programme.
    ///
    /// @throws io.yike.kit.problem.ServiceUnavailable if store-service does not respond
    BasketInput resolve(BasketInput input, @Nullable UUID roundId, @Nullable UUID programmeId, @Nullable String card) {
        if (input.lines().stream().noneMatch(line -> BARCODE.matcher(line.sku()).matches())) {
            return input;
        }
        if (roundId != null) {
            return rounds.find(roundId)
                    .map(Round::terms)
                    .map(terms -> resolve(
                            input,
                            terms.storeId(),
                            terms.items().stream().map(RoundTerms.Item::sku).toList()))
                    .orElse(input);
        }
        UUID storeId = input.storeId() == null ? input.stores().only() : input.storeId();
        if (storeId == null) {
            return input;
        }
        Optional<UUID> named = card == null
                ? Optional.ofNullable(programmeId)
                : members.findByCard(card).map(Member::programmeId);
        return named.flatMap(programmes::find)
                .map(Programme::skus)
                .map(skus -> resolve(input, storeId, skus))
                .orElse(input);
    }

    private BasketInput resolve(BasketInput input, UUID storeId, List<String> listed) {
        List<RequestedLine> lines = new ArrayList<>(input.lines());
        for (int index = 0; index < lines.size(); index++) {
            RequestedLine line = lines.get(index);
            String sku = listed.contains(line.sku()) ? line.sku() : skuOf(storeId, line.sku());
            lines.set(
                    index,
                    new RequestedLine(
                            sku,
                            line.name(),
                            line.quantity(),
                            line.buyerPrice(),
                            line.substitution(),
                            line.forAll(),
                            line.storePriceAtMost(),
                            line.weightGrams(),
                            line.source()));
            if (!listed.contains(sku)) {
                // The request will be refused for this line, so the others need no lookup.
                break;
            }
        }
        return new BasketInput(
                input.pricedBy(),
                input.kind(),
                input.fulfilment(),
                input.storeId(),
                lines,
                input.discount(),
                input.destination(),
                input.windowStart(),
                input.windowEnd(),
                input.stores());
    }

    /// Returns the SKU of the store's item with this barcode, or else the code itself.
    private String skuOf(UUID storeId, String code) {
        try {
            Item item = BARCODE.matcher(code).matches() ? items.getItem(storeId, code) : null;
            return item == null ? code : item.sku();
        } catch (HttpClientErrorException.NotFound | HttpClientErrorException.Forbidden _) {
            return code;
        }
    }
}
