package io.yike.store.registering.adapter;

import io.yike.contracts.store.api.TrustedChainsApi;
import io.yike.contracts.store.model.ChainTrustJson;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.store.registering.TrustChain;
import io.yike.store.registering.TrustedChains;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// Lets operators read and set whether a chain is trusted.
@RestController
class TrustedChainsController implements TrustedChainsApi {

    private final TrustedChains trustedChains;
    private final TrustChain trustChain;
    private final CurrentCaller currentCaller;

    TrustedChainsController(TrustedChains trustedChains, TrustChain trustChain, CurrentCaller currentCaller) {
        this.trustedChains = trustedChains;
        this.trustChain = trustChain;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<ChainTrustJson> getChainTrust(UUID chainId) {
        currentCaller.get().require(Role.OPERATOR);
        return ResponseEntity.ok(new ChainTrustJson(trustedChains.contains(chainId)));
    }

    @Override
    public ResponseEntity<ChainTrustJson> setChainTrust(UUID chainId, ChainTrustJson chainTrust) {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR);
        trustChain.set(chainId, chainTrust.getTrusted(), caller.subject());
        return ResponseEntity.ok(chainTrust);
    }
}
