package io.yike.demo.city;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.store.model.FulfilmentJson;
import io.yike.contracts.store.model.OfferJson;
import io.yike.contracts.store.model.OfferLineJson;
import io.yike.contracts.store.model.OfferStateJson;
import io.yike.demo.city.Clerk.Decision;
import io.yike.demo.city.district.District;
import io.yike.demo.city.district.SeededRandom;
import io.yike.demo.city.district.Shop;
import io.yike.demo.city.district.Shop.Behaviour;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClerkTest {

    private static final OffsetDateTime NOW = OffsetDateTime.parse("2026-11-23T10:00:00Z");

    private final Shop shop = District.of(1).shops().getFirst();

    @Test
    void decidesTheSameForTheSameSeed() {
        assertThat(decisions(1, 200)).isEqualTo(decisions(1, 200));
    }

    @Test
    void decidesDifferentlyForAnotherSeed() {
        assertThat(decisions(2, 200)).isNotEqualTo(decisions(1, 200));
    }

    @Test
    void answersTheFirstOfferEvenIfItIgnoresAllOthers() {
        var clerk = new Clerk(withBehaviour(new Behaviour(0, 1, 0, Duration.ZERO)), SeededRandom.of(1, "clerk"));

        assertThat(clerk.decide(offer(2, true))).isEqualTo(new Decision.Accept(List.of()));
        assertThat(clerk.decide(offer(2, true))).isEqualTo(new Decision.Ignore());
    }

    @Test
    void reducesALineThatIsShort() {
        var clerk = new Clerk(withBehaviour(new Behaviour(0, 0, 1, Duration.ZERO)), SeededRandom.of(1, "clerk"));

        var decision = clerk.decide(offer(3, true));

        assertThat(decision)
                .isInstanceOfSatisfying(
                        Decision.Accept.class,
                        accept -> assertThat(accept.changes())
                                .singleElement()
                                .satisfies(change ->
                                        assertThat(change.getQuantity()).isEqualTo(2)));
    }

    @Test
    void declinesWhenAShortLineAllowsNoSubstitute() {
        var clerk = new Clerk(withBehaviour(new Behaviour(0, 0, 1, Duration.ZERO)), SeededRandom.of(1, "clerk"));

        assertThat(clerk.decide(offer(3, false))).isInstanceOf(Decision.Decline.class);
    }

    private List<Decision> decisions(long seed, int count) {
        var clerk = new Clerk(withBehaviour(new Behaviour(0.2, 0.1, 0, Duration.ZERO)), SeededRandom.of(seed, "clerk"));
        return IntStream.range(0, count)
                .mapToObj(_ -> clerk.decide(offer(1, true)))
                .toList();
    }

    private Shop withBehaviour(Behaviour behaviour) {
        return new Shop(
                shop.key(),
                shop.name(),
                shop.chain(),
                shop.address(),
                shop.shelves(),
                shop.hours(),
                shop.services(),
                shop.preparation(),
                shop.loadCap(),
                false,
                shop.reach(),
                shop.stock(),
                behaviour);
    }

    private OfferJson offer(int quantity, boolean substitutable) {
        var stocked = shop.stock().getFirst();
        return new OfferJson(
                UUID.fromString("0199b3a0-0000-7000-8000-0000000000f1"),
                UUID.fromString("0199b3a0-0000-7000-8000-0000000000c1"),
                UUID.fromString("0199b3a0-0000-7000-8000-00000000000a"),
                OfferStateJson.OPEN,
                FulfilmentJson.DELIVERY,
                false,
                List.of(new OfferLineJson(
                        1,
                        stocked.item().sku(),
                        quantity,
                        substitutable ? OfferLineJson.SubstitutionEnum.ALLOWED : OfferLineJson.SubstitutionEnum.REFUSED,
                        new MoneyJson(stocked.priceFen(), "CNY"))),
                new MoneyJson(stocked.priceFen() * quantity, "CNY"),
                NOW,
                NOW.plusMinutes(9));
    }
}
