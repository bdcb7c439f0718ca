package io.yike.kit.time;

/// One opening period of a day, in minutes after local midnight.
///
/// @param opensMinute 0 to 1439
/// @param closesMinute 0 to 1440, exclusive; a value not after `opensMinute` means the next day
public record Opening(int opensMinute, int closesMinute) {

    public static final int MINUTES_PER_DAY = 24 * 60;

    public Opening {
        if (opensMinute < 0 || opensMinute >= MINUTES_PER_DAY || closesMinute < 0 || closesMinute > MINUTES_PER_DAY) {
            throw new IllegalArgumentException("Invalid opening period: " + opensMinute + " to " + closesMinute);
        }
    }

    /// The closing time in minutes after the opening day's midnight; above 1440 if it is on the next day.
    public int endMinute() {
        return closesMinute > opensMinute ? closesMinute : closesMinute + MINUTES_PER_DAY;
    }

    boolean coversMinute(int minute) {
        return opensMinute <= minute && minute < endMinute();
    }
}
