package io.yike.demo.city.district;

import io.yike.travel.Coordinate;
import java.time.Duration;

/// A generated courier.
///
/// @param key the name in the first release, under which `demo/city.json` lists the courier's client
/// @param home where the shift starts
/// @param reactionTime how long the courier takes to look at an offer
/// @param declines how often an offer is declined, 0 to 1
/// @param ignores how often an offer is left unanswered, 0 to 1
public record Rider(
        String key,
        Name name,
        String phone,
        Fleet fleet,
        Coordinate home,
        Duration reactionTime,
        double declines,
        double ignores) {

    /// A copy that accepts every offer.
    Rider acceptingEverything() {
        return new Rider(key, name, phone, fleet, home, reactionTime, 0, 0);
    }

    /// The fleets that employ the demo's couriers.
    public enum Fleet {
        SWALLOW("飞燕配送", "Swallow Riders"),
        KINGFISHER("翠鸟速运", "Kingfisher Express");

        private final String chinese;
        private final String title;

        Fleet(String chinese, String title) {
            this.chinese = chinese;
            this.title = title;
        }

        public Name names() {
            return new Name(chinese, title);
        }

        /// The English name, which is also its key in `demo/city.json`.
        public String title() {
            return title;
        }
    }
}
