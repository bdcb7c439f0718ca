package io.yike.store.restrictions;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Restriction;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestrictionRulesTest {

    private static final CategoryList LIST = new CategoryList(
            Map.of(Licence.TOBACCO, List.of("tobacco"), Licence.ALCOHOL, List.of("*wine", "beer & snacks")),
            List.of("*cooking wine", "wine / glasses"));

    private final RestrictionRules portugal = new RestrictionRules(LIST, "PT");
    private final RestrictionRules china = new RestrictionRules(LIST, "CN");

    @Test
    void tobaccoIsSoldOnlyAtTheCounterInChina() {
        assertThat(china.of(null, "Tobacco").counterOnly()).isTrue();
        assertThat(china.of(Licence.TOBACCO, null).counterOnly()).isTrue();
        assertThat(china.of(null, "Wine").counterOnly()).isFalse();
        assertThat(portugal.of(Licence.TOBACCO, "Tobacco").counterOnly()).isFalse();
    }

    @Test
    void aStatedLicenceDoesNotReplaceThatOfTheCategory() {
        assertThat(portugal.of(Licence.FOOD, "Wine")).isEqualTo(new Restriction(Licence.FOOD, Licence.ALCOHOL, false));
    }

    @Test
    void anEntryWithASeparatorMatchesTheWholeCategory() {
        assertThat(portugal.of(null, "Beer & Snacks").ofCategory()).isEqualTo(Licence.ALCOHOL);
        assertThat(portugal.of(null, "Snacks").ofCategory()).isNull();
        assertThat(portugal.of(null, "Wine > Glasses").ofCategory()).isNull();
    }

    @Test
    void anExceptionForOnePartLeavesTheOthersRestricted() {
        assertThat(portugal.of(null, "Rice cooking wine").ofCategory()).isNull();
        assertThat(portugal.of(null, "Cooking wine, red wine").ofCategory()).isEqualTo(Licence.ALCOHOL);
    }

    @Test
    void aWaivedLicenceLeavesTheAgeLimit() {
        var rules = new RestrictionRules(
                new CategoryList(LIST.byLicence(), List.of(), List.of("*knives"), Set.of(Licence.TOBACCO)), "CN");

        assertThat(rules.of(null, "Tobacco")).isEqualTo(new Restriction(null, null, true, true));
        assertThat(rules.of(Licence.TOBACCO, null)).isEqualTo(new Restriction(null, null, true, true));
        assertThat(rules.of(null, "Wine and tobacco").ofCategory()).isEqualTo(Licence.ALCOHOL);
        assertThat(rules.of(null, "Kitchen knives")).isEqualTo(new Restriction(null, null, false, true));
    }

    @Test
    void aStoreAddsRestrictionsButLiftsNone() {
        assertThat(portugal.of(null, "Wine", new CategorySetting(null, false, null)))
                .isEqualTo(new Restriction(null, Licence.ALCOHOL, false, true));
        assertThat(portugal.of(null, "Lottery", new CategorySetting(null, true, null)))
                .isEqualTo(new Restriction(null, null, false, true));
        assertThat(china.of(Licence.FOOD, "Tabakwaren", new CategorySetting(Licence.TOBACCO, true, null)))
                .isEqualTo(new Restriction(Licence.FOOD, Licence.TOBACCO, true, true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "**", " ", "--", "red*wine", "**wine", "wi\0ne"})
    void refusesAnEntryWithoutAWordOrWithAStarInside(String entry) {
        assertThat(CategoryPattern.isValid(entry)).isFalse();
    }
}
