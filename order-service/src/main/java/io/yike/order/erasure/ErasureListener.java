package io.yike.order.erasure;

import java.util.UUID;

/// Erases what a feature stores about a resident, in the erasure's transaction. It may be called again.
public interface ErasureListener {

    void erase(UUID residentId);
}
