package io.yike.kit.testing;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/// A clock that starts at a fixed time and runs at the real speed. A test can advance it, which fires the deadlines
/// that
/// become due. Its precision is microseconds, as in PostgreSQL.
public final class MutableClock extends Clock {

    /// The property that sets a service test's start: a local time in the default city, or `now` for the real time.
    /// The variable `YIKE_TEST_TIME` sets it too.
    public static final String START = "yike.test.time";

    /// A Wednesday morning, later than the stored data on which a [StoredDataTest] starts its service.
    static final String DEFAULT_START = "2026-12-30T10:00";

    private static final ZoneId DEFAULT_CITY_ZONE = ZoneId.of("Asia/Shanghai");

    private final Clock wall;
    private final AtomicReference<Duration> offset;
    private final ZoneId zone;
    private final List<Runnable> advanceListeners;
    private volatile Runnable beforeAdvance = () -> {};

    public MutableClock() {
        this(DEFAULT_START);
    }

    MutableClock(String start) {
        this(Clock.systemUTC(), new AtomicReference<>(offsetTo(start)), ZoneOffset.UTC, new CopyOnWriteArrayList<>());
    }

    private MutableClock(Clock wall, AtomicReference<Duration> offset, ZoneId zone, List<Runnable> advanceListeners) {
        this.wall = wall;
        this.offset = offset;
        this.zone = zone;
        this.advanceListeners = advanceListeners;
    }

    private static Duration offsetTo(String start) {
        if (start.equals("now")) {
            return Duration.ZERO;
        }
        try {
            return Duration.between(
                    Instant.now(),
                    LocalDateTime.parse(start).atZone(DEFAULT_CITY_ZONE).toInstant());
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    START + " is " + start + ", but must be now or a local time such as " + DEFAULT_START, e);
        }
    }

    /// Advances the clock. In a service test, it first waits until the service has consumed the events that the
    /// test sent, so that a deadline cannot overtake the event that cancels it.
    public void advance(Duration by) {
        beforeAdvance.run();
        offset.updateAndGet(sum -> sum.plus(by));
        advanceListeners.forEach(Runnable::run);
    }

    void beforeAdvance(Runnable action) {
        beforeAdvance = action;
    }

    /// Registers a callback for each advance, to wake loops that sleep until a given time.
    void onAdvance(Runnable listener) {
        advanceListeners.add(listener);
    }

    @Override
    public ZoneId getZone() {
        return zone;
    }

    @Override
    public Clock withZone(ZoneId other) {
        return new MutableClock(wall, offset, other, advanceListeners);
    }

    @Override
    public Instant instant() {
        return wall.instant().plus(offset.get()).truncatedTo(ChronoUnit.MICROS);
    }
}
