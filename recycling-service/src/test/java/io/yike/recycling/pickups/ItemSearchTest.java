package io.yike.recycling.pickups;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.name.BilingualName;
import io.yike.recycling.pickups.domain.CatalogueItem;
import io.yike.recycling.pickups.domain.ItemKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ItemSearchTest {

    private static CatalogueItem item(String name, String keywords) {
        return new CatalogueItem(
                "code", new BilingualName(name, null), null, keywords, ItemKind.BULKY, 1, 1, false, Map.of(), null, 1);
    }

    @Test
    void findsAKeywordButNotTheEndOfAnotherWord() {
        List<CatalogueItem> items = List.of(item("Sofa", "mandrill"), item("Power tool", "电钻，drills"));

        assertThat(ItemSearch.find("drill", items)).map(CatalogueItem::name).containsExactly("Power tool");
    }
}
