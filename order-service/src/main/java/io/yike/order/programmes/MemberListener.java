package io.yike.order.programmes;

import java.util.List;
import java.util.UUID;

/// Ends what depends on a membership, in the transaction that removes the members.
public interface MemberListener {

    void beforeRemoval(List<UUID> memberIds);
}
