package io.yike.kit.retention;

/// The replacement for an erased text that a record must have.
public final class ErasedText {

    /// The triggers of append-only tables accept a change to this text only.
    public static final String PLACEHOLDER = "(erased)";

    private ErasedText() {}
}
