package io.yike.cli.process;

/// The result of a part's health check.
public sealed interface Health {

    Health UP = new Up();

    static Health down(String reason) {
        return new Down(reason);
    }

    record Up() implements Health {}

    record Down(String reason) implements Health {}
}
