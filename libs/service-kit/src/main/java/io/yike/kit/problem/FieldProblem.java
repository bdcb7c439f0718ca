package io.yike.kit.problem;

import org.jspecify.annotations.Nullable;

/// A validation error in one field.
///
/// @param field JSON path, or name of the header, path or query parameter, e.g. `lines[0].quantity`
/// @param code stable: `required`, `too_long`, `out_of_range`, `malformed`, `unknown_field`, `not_allowed`,
///     or the code of a business rule
/// @param message human-readable; never contains the value itself
public record FieldProblem(
        String field, String code, @Nullable String message) {}
