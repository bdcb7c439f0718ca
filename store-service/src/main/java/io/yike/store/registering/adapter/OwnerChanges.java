package io.yike.store.registering.adapter;

import io.yike.contracts.identity.client.PartyReachApi;
import io.yike.kit.http.OmittedFields;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.store.registering.domain.Profile;
import io.yike.store.registering.domain.Store;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Decides whether an edit hands a store to another owner.
@Component
class OwnerChanges {

    private final PartyReachApi identity;

    OwnerChanges(ServiceClients clients) {
        this.identity = clients.create(PartyReachApi.class, "identity-service");
    }

    /// Whether an operator's edit takes the store out of its chain, or names another company. While a login stays,
    /// another name or another number alone is a correction. Do not call it in a transaction, because it may ask
    /// identity-service.
    boolean changesOwner(Store store, Profile edited) {
        Profile before = store.profile();
        if (before.chainId() != null && !before.chainId().equals(edited.chainId())) {
            return true;
        }
        boolean replacesCompany = isReplaced(
                        before.names().legalName(), edited.names().legalName())
                && isReplaced(
                        before.names().registrationNumber(), edited.names().registrationNumber());
        return replacesCompany || (!isSameCompany(before, edited) && hasNoLoginLeft(store));
    }

    /// Refuses a handover to another company if an omitted field would keep the former company's value.
    static void requireOwnDetails(Profile before, Profile edited) {
        if (!isSameCompany(before, edited)) {
            requireStated("licences", !before.licences().isEmpty(), "an empty list");
            requireStated("legalName", before.names().legalName() != null, "an empty string");
            requireStated("registrationNumber", before.names().registrationNumber() != null, "an empty string");
            requireStated("phone", before.phone() != null, "an empty string");
        }
    }

    private static void requireStated(String field, boolean isSet, String removal) {
        if (isSet && (OmittedFields.omits(field) || OmittedFields.removes(field))) {
            throw new ProblemException(
                    Problem.malformed(field, "required", "must be the new owner's value, or " + removal));
        }
    }

    private static boolean isSameCompany(Profile before, Profile edited) {
        return Objects.equals(before.names().legalName(), edited.names().legalName())
                && Objects.equals(
                        before.names().registrationNumber(), edited.names().registrationNumber());
    }

    private static boolean isReplaced(@Nullable String before, @Nullable String after) {
        return before != null && after != null && !before.equals(after);
    }

    private boolean hasNoLoginLeft(Store store) {
        return Boolean.TRUE.equals(Objects.requireNonNull(
                        identity.getPartyReach("store:" + store.id()).getBody())
                .getLoginsRemoved());
    }
}
