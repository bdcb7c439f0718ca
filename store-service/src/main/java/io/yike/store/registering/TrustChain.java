package io.yike.store.registering;

import java.time.Clock;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Marks a chain as trusted, which also confirms the places of its waiting stores, or ends the trust.
@Service
@Transactional
public class TrustChain {

    private static final Logger log = LoggerFactory.getLogger(TrustChain.class);

    private final TrustedChains trustedChains;
    private final Claims claims;
    private final RegisterStore registerStore;
    private final Clock clock;

    TrustChain(TrustedChains trustedChains, Claims claims, RegisterStore registerStore, Clock clock) {
        this.trustedChains = trustedChains;
        this.claims = claims;
        this.registerStore = registerStore;
        this.clock = clock;
    }

    public void set(UUID chainId, boolean trusted, String operator) {
        if (trusted) {
            trustedChains.add(chainId, operator, clock.instant());
            claims.listWaitingStores(chainId).forEach(registerStore::confirmTrustedPlace);
        } else {
            trustedChains.remove(chainId);
        }
        log.info("Operator {} marked chain {} as {}", operator, chainId, trusted ? "trusted" : "not trusted");
    }
}
