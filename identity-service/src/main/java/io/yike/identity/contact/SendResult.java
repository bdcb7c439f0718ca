package io.yike.identity.contact;

/// The result of one attempt to send a message.
public sealed interface SendResult {

    record Accepted() implements SendResult {}

    /// A failed attempt.
    ///
    /// @param error as the server or the network reported it; may contain the recipient's address
    /// @param isPermanent whether a retry would fail in the same way
    record Failed(String error, boolean isPermanent) implements SendResult {}
}
