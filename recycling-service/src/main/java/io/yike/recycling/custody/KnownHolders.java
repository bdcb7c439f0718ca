package io.yike.recycling.custody;

import io.yike.kit.name.BilingualName;
import io.yike.recycling.custody.domain.Holder;
import java.util.Optional;
import java.util.UUID;

/// Looks up the plants and crews of hand-overs. Retired ones count, because they may still have stock.
public interface KnownHolders {

    boolean plantExists(UUID plantId);

    boolean crewExists(UUID crewId);

    /// Returns the names of a crew or plant. A depot has those of its crew, and other holders have none.
    Optional<BilingualName> findNames(Holder holder);
}
