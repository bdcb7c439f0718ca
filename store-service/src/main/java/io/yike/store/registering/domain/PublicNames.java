package io.yike.store.registering.domain;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// How buyers identify a store, besides its name.
///
/// @param secondName the name in a second language
/// @param secondAddress the address in a second language, which is confirmed with the first
/// @param legalName the company that sells
/// @param registrationNumber the number of its business licence
/// @param registrationPhotoId the picture of that licence, which an operator has checked
public record PublicNames(
        @Nullable String secondName,
        @Nullable String secondAddress,
        @Nullable String legalName,
        @Nullable String registrationNumber,
        @Nullable UUID registrationPhotoId) {

    public static final PublicNames NONE = new PublicNames(null, null, null, null, null);

    PublicNames withSecondAddress(@Nullable String address) {
        return new PublicNames(secondName, address, legalName, registrationNumber, registrationPhotoId);
    }
}
