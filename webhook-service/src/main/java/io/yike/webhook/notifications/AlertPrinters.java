package io.yike.webhook.notifications;

import io.yike.webhook.notifications.domain.ChannelState;
import io.yike.webhook.publishing.domain.Party;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/// What alerts need of the stores' cloud printers. The package `printing` implements it, and depends on this one.
public interface AlertPrinters {

    /// Whether the city has an account for cloud printers.
    boolean isAvailable();

    /// Returns the state of the printer of each of these parties that has one.
    Map<Party, ChannelState> statesOf(Set<Party> parties);

    /// Queues a test page, and returns its id. Empty if the store has no printer.
    Optional<UUID> printTestPage(UUID storeId);
}
