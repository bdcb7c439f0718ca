package io.yike.demo.city;

import java.time.Duration;

/// How many times faster than real people the simulated people act. The services run in real time.
public final class Pace {

    /// The speed-up for a delivery that a visitor follows on the map. A few streets take about half a minute.
    static final double WATCHED = 3;

    /// The speed-up for showing one order: slow enough to follow, yet delivered in about 15 seconds.
    public static final double SHOWING = 30;

    /// The speed-up for a simulated day, at which forty couriers deliver a few orders per second.
    public static final double DAY = 60;

    /// The speed-up for load runs, at which the couriers deliver five or more orders per second and report no
    /// positions on the way.
    public static final double RUSH = 240;

    private volatile double speedUp;

    Pace(double speedUp) {
        this.speedUp = speedUp;
    }

    public void setSpeedUp(double speedUp) {
        this.speedUp = speedUp;
    }

    /// The simulated duration of something that takes real people this long.
    Duration of(Duration real) {
        return Duration.ofMillis(Math.round(real.toMillis() / speedUp));
    }

    /// The metres that a simulated courier covers in this time, given a real courier's speed.
    double metres(Duration simulatedTime, double metresPerSecond) {
        return simulatedTime.toMillis() / 1000.0 * metresPerSecond * speedUp;
    }
}
