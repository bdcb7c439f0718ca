package io.yike.order.programmes.domain;

import java.time.DayOfWeek;
import java.time.LocalDate;

/// How often subsidies and limits renew.
public enum RenewalPeriod {
    DAY,
    /// From Monday to Sunday.
    WEEK;

    /// The first day of the period that contains this day.
    public LocalDate startOf(LocalDate day) {
        return this == DAY ? day : day.with(DayOfWeek.MONDAY);
    }

    LocalDate after(LocalDate start) {
        return start.plusDays(this == DAY ? 1 : 7);
    }
}
