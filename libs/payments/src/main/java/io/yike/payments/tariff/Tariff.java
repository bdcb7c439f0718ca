package io.yike.payments.tariff;

import org.jspecify.annotations.Nullable;

/// The terms that apply, and where they come from.
///
/// @param version the number of changes so far
/// @param saved the change that set the terms; null while the settings apply
/// @param settingsChanged the settings were edited after that change, without effect
public record Tariff<T>(T terms, int version, @Nullable TariffChange<T> saved, boolean settingsChanged) {}
