package io.yike.store.registering.adapter;

import io.yike.contracts.store.model.StoreProfileJson;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.ProblemException;
import io.yike.store.photos.LicencePhotos;
import io.yike.store.registering.ImportStores.ListedStore;
import io.yike.store.registering.domain.Claim;
import io.yike.store.registering.domain.Profile;
import io.yike.tables.TableRow;
import io.yike.tables.lists.PersonCells;
import io.yike.tables.lists.UnusableRow;
import jakarta.validation.Validator;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Turns the rows of a list into profiles, under the rules for a single store's request.
record ListedProfiles(
        UUID chainId,
        boolean isOperator,
        boolean closeOnHolidays,
        Validator validator,
        LicencePhotos photos,
        JsonMapper json) {

    ListedStore ofTable(StoreTable table, TableRow row) {
        Map<String, String> values = table.values(row);
        return new Listed(
                this,
                StoreTable.reference(row),
                PersonCells.value(row, "name"),
                values,
                values.keySet(),
                (before, fields) -> table.request(StoreTable.only(row, fields), before));
    }

    ListedStore ofJson(String line) {
        StoreProfileJson request;
        try {
            request = json.readValue(line, StoreProfileJson.class);
        } catch (JacksonException malformed) {
            String field = malformed.getPath().isEmpty()
                    ? null
                    : malformed.getPath().getFirst().getPropertyName();
            throw new UnusableRow(Objects.requireNonNullElse(field, "line"), "malformed", "Not a valid StoreProfile");
        }
        String reference = request == null ? null : request.getReference();
        if (request == null || reference == null || reference.isBlank()) {
            throw new UnusableRow("reference", "store_number_missing", "The line has no reference");
        }
        validate(request);
        return new Listed(this, reference.strip(), request.getName(), Map.of(), Set.of(), (_, _) -> request);
    }

    private record Listed(
            ListedProfiles rules,
            String reference,
            @Nullable String name,
            Map<String, String> values,
            Set<String> appliedFields,
            BiFunction<@Nullable Profile, Set<String>, StoreProfileJson> request)
            implements ListedStore {

        @Override
        public Profile profile(@Nullable UUID storeId, @Nullable Profile before) {
            return rules.profile(request.apply(before, appliedFields), storeId, before);
        }

        @Override
        public ListedStore only(Set<String> fields) {
            return new Listed(rules, reference, name, values, fields, request);
        }
    }

    private void validate(StoreProfileJson request) {
        validator.validate(request).stream()
                .min(Comparator.comparing(
                        violation -> violation.getPropertyPath().toString()))
                .ifPresent(violation -> {
                    throw new UnusableRow(
                            violation.getPropertyPath().toString(), "value_invalid", violation.getMessage());
                });
    }

    private Profile profile(StoreProfileJson request, @Nullable UUID storeId, @Nullable Profile before) {
        validate(request);
        if (request.getChainId() != null && !chainId.equals(request.getChainId())) {
            throw new UnusableRow("chainId", "chain_required", "The line names another chain");
        }
        Profile profile;
        try {
            profile = StoreWire.profile(request, chainId, before, closeOnHolidays, isOperator);
        } catch (ProblemException refused) {
            FieldProblem first = refused.problem().fields().getFirst();
            throw new UnusableRow(first.field(), first.code(), first.message());
        }
        if (!photoIds(profile)
                .filter(id -> before == null || photoIds(before).noneMatch(id::equals))
                .allMatch(id -> photos.mayPublish(id, storeId))) {
            throw new UnusableRow("licences", "value_invalid", "The picture belongs to another user");
        }
        return before != null && !isOperator && profile.licences().isEmpty()
                ? profile.with(Claim.of(profile).withLicences(before.licences()))
                : profile;
    }

    private static Stream<UUID> photoIds(Profile profile) {
        return Stream.concat(
                Stream.ofNullable(profile.names().registrationPhotoId()),
                profile.licences().values().stream().flatMap(licence -> Stream.ofNullable(licence.photoId())));
    }
}
