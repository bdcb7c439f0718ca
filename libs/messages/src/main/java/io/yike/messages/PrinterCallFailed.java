package io.yike.messages;

/// A request to the provider of cloud printers failed. The message contains no key.
public final class PrinterCallFailed extends Exception {

    /// How far the request got.
    public enum Stage {
        NOT_SENT,
        /// The provider may have carried the request out.
        NO_RESPONSE,
        /// The message is the provider's own description of the error.
        REFUSED
    }

    private final Stage stage;

    public PrinterCallFailed(Stage stage, String message) {
        super(message);
        this.stage = stage;
    }

    public Stage stage() {
        return stage;
    }

    public boolean isRefusal() {
        return stage == Stage.REFUSED;
    }
}
