package io.yike.cli.commands;

import io.yike.cli.settings.InvalidSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Gets the value of an option: as given, or typed at a prompt, or its default.
///
/// @param isInteractive whether to prompt for values that have a default
record Prompts(BufferedReader in, PrintWriter out, boolean isInteractive) {

    /// @param validated returns the value to use, or throws an IllegalArgumentException that says what is wrong
    /// @throws InvalidSettings if a given value is invalid, or the input ends before a required one
    String value(
            String option,
            @Nullable String optionValue,
            String question,
            Optional<String> fallback,
            UnaryOperator<String> validated)
            throws IOException {
        if (optionValue != null) {
            try {
                return validated.apply(optionValue.strip());
            } catch (IllegalArgumentException invalid) {
                throw new InvalidSettings(option + ": " + invalid.getMessage());
            }
        }
        while (true) {
            String typed = isInteractive ? ask(question, fallback) : null;
            if (typed == null) {
                String value = fallback.orElseThrow(() -> new InvalidSettings(option + " is required"));
                return value(option, value, question, fallback, validated);
            }
            try {
                return validated.apply(typed.isBlank() ? fallback.orElse("") : typed.strip());
            } catch (IllegalArgumentException invalid) {
                out.println("  " + invalid.getMessage());
            }
        }
    }

    private @Nullable String ask(String question, Optional<String> fallback) throws IOException {
        out.print(question
                + fallback.filter(value -> !value.isEmpty())
                        .map(value -> " [" + value + "]")
                        .orElse("")
                + ": ");
        out.flush();
        return in.readLine();
    }
}
