package io.yike.kit.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// What happens often is told together, and nothing of it is lost.
class BatchedCounterTest {

    private static final class Visitors extends BatchedCounter<String, Integer> {

        private final List<Map<String, Integer>> told = new ArrayList<>();
        private boolean isAway;

        Visitors() {
            super("visitors", Integer::sum);
        }

        @Override
        protected void tell(Map<String, Integer> cases) {
            if (isAway) {
                throw new IllegalStateException("the database is away");
            }
            told.add(cases);
        }
    }

    private final Visitors visitors = new Visitors();

    @Test
    void tellsWhatIsAlikeTogetherAndOnce() {
        visitors.count("shop", 1);
        visitors.count("shop", 2);
        visitors.count("library", 1);

        visitors.round();
        visitors.round();

        assertThat(visitors.told).containsExactly(Map.of("shop", 3, "library", 1));
    }

    @Test
    void tellsWithTheNextWhatCouldNotBeTold() {
        visitors.count("shop", 1);
        visitors.isAway = true;
        assertThatIllegalStateException().isThrownBy(visitors::round);
        visitors.count("shop", 1);
        visitors.isAway = false;

        visitors.stop();

        assertThat(visitors.told).containsExactly(Map.of("shop", 2));
    }
}
