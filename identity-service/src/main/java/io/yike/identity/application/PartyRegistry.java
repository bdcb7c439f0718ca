package io.yike.identity.application;

import java.util.Optional;
import java.util.UUID;

/// Registers the store or courier of an application with the service that owns it.
@FunctionalInterface
public interface PartyRegistry {

    /// Registers the applicant and returns the new party's id. A repeated call for the same application returns
    /// the same id.
    ///
    /// @return empty if the service refuses the details
    /// @throws ServiceUnavailable if the outcome is unknown
    Optional<UUID> register(Application application);
}
