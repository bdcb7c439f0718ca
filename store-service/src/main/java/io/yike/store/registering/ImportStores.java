package io.yike.store.registering;

import io.yike.store.registering.domain.BranchNames;
import io.yike.store.registering.domain.Profile;
import io.yike.store.registering.domain.Store;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.UnusableRow;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Registers and edits the stores of a chain's list. Each row has its own transaction, so that no store is locked for
/// long. An interrupted import can be repeated, because a row finds its store again by its reference.
@Service
public class ImportStores {

    private final Stores stores;
    private final Claims claims;
    private final RegisterStore registerStore;
    private final HeldOrders heldOrders;
    private final TransactionTemplate transactions;

    ImportStores(
            Stores stores,
            Claims claims,
            RegisterStore registerStore,
            HeldOrders heldOrders,
            PlatformTransactionManager transactions) {
        this.heldOrders = heldOrders;
        this.stores = stores;
        this.claims = claims;
        this.registerStore = registerStore;
        this.transactions = new TransactionTemplate(transactions);
    }

    /// A row of the list. Its methods throw [UnusableRow].
    public interface ListedStore {

        String reference();

        @Nullable String name();

        /// Returns the profile that the row gives a store.
        ///
        /// @param storeId null for a new store, like `before`
        Profile profile(@Nullable UUID storeId, @Nullable Profile before);

        /// The row's values by field; empty for a program's line, which states the whole profile.
        Map<String, String> values();

        /// Returns the row with only these of its values.
        ListedStore only(Set<String> fields);
    }

    /// What a row does.
    public enum RowEffect {
        ADDED,
        CHANGED,
        UNCHANGED
    }

    /// An accepted row.
    ///
    /// @param storeId null for a new store in a dry run
    public record Imported(
            Profile profile, RowEffect effect, @Nullable UUID storeId) {}

    public Run begin(UUID chainId, Editor editor, boolean isDryRun, EarlierImports earlier) {
        return new Run(chainId, editor, isDryRun, earlier);
    }

    /// One import, which takes the rows in order.
    public final class Run {

        private final UUID chainId;
        private final Editor editor;
        private final boolean isDryRun;
        private final EarlierImports earlier;
        private final BranchNames names;
        private final boolean mayAsk;
        private final Set<Object> listed = new HashSet<>();

        private Run(UUID chainId, Editor editor, boolean isDryRun, EarlierImports earlier) {
            this.earlier = earlier;
            this.chainId = chainId;
            this.editor = editor;
            this.isDryRun = isDryRun;
            List<Store> branches = stores.listOfChain(chainId);
            this.names = new BranchNames(branches);
            this.mayAsk = !branches.stream().map(Store::id).allMatch(earlier::knows);
        }

        /// Whether a row can raise a question, which must be answered before any row is stored.
        public boolean mayAsk() {
            return mayAsk;
        }

        /// Applies a row.
        ///
        /// @throws UnusableRow if nothing was changed
        public Imported apply(ListedStore row) {
            String reference = row.reference();
            String key = BranchNames.key(reference) + ' ' + BranchNames.key(Objects.requireNonNullElse(row.name(), ""));
            List<String> keys = Stream.concat(
                            Stream.of(key),
                            Stream.ofNullable(row.values().get("address"))
                                    .map(address -> BranchNames.key(reference) + " at " + BranchNames.key(address)))
                    .toList();
            Optional<UUID> known = names.findByReference(reference)
                    .or(() -> Optional.ofNullable(row.name())
                            .flatMap(names::findByName)
                            .filter(store -> store.profile().reference() == null))
                    .map(Store::id)
                    .or(() -> earlier.find(key).map(UUID::fromString));
            Object identity = known.<Object>map(id -> id).orElse(BranchNames.key(reference));
            if (listed.contains(identity)) {
                throw new UnusableRow("reference", "listed_twice", "An earlier row lists the same store");
            }
            Imported imported = Objects.requireNonNull(transactions.execute(_ -> {
                stores.lockChain(chainId);
                // Another request may have registered the store since this import began.
                Optional<Store> store = stores.list(null, chainId, false, reference, null, 1).stream()
                        .findAny()
                        .map(Store::id)
                        .or(() -> known)
                        .flatMap(stores::lock)
                        .filter(found -> chainId.equals(found.profile().chainId()));
                if (store.isEmpty() && keys.stream().anyMatch(earlier::had)) {
                    throw new UnusableRow("reference", "removed_since", "The store has left the chain");
                }
                Imported result = store.map(found -> edit(row, found)).orElseGet(() -> register(row));
                if (!isDryRun) {
                    earlier.remember(keys, Objects.requireNonNull(result.storeId()), row.values());
                    earlier.save();
                }
                return result;
            }));
            listed.add(identity);
            return imported;
        }

        private Imported register(ListedStore row) {
            Profile profile = row.profile(null, null);
            return new Imported(
                    profile,
                    RowEffect.ADDED,
                    isDryRun ? null : registerStore.register(profile, editor).id());
        }

        private ListedStore changesOf(ListedStore row, UUID storeId, Profile before) {
            Profile kept = row.only(Set.of()).profile(storeId, before);
            return row.only(earlier.changes(
                    storeId,
                    before.name(),
                    row.values(),
                    field -> !row.only(Set.of(field)).profile(storeId, before).equals(kept)));
        }

        private Imported edit(ListedStore row, Store store) {
            if (store.isRetired()) {
                throw new UnusableRow("reference", "store_retired", "An operator has retired the store");
            }
            // A chain's row builds on its own proposal. An operator's must not confirm licences that it does not state.
            Profile before = claims.find(store.id())
                    .filter(_ -> editor instanceof Editor.Chain)
                    .map(proposed -> store.profile().with(proposed.claim()))
                    .orElse(store.profile());
            Profile stated = changesOf(row, store.id(), before).profile(store.id(), before);
            Profile after = stated.inChain(
                    chainId, Objects.requireNonNullElse(before.reference(), row.reference()), stated.chainOnly());
            if (after.equals(before)) {
                return new Imported(after, RowEffect.UNCHANGED, store.id());
            }
            // An operator's edit would confirm or discard the chain's proposal unseen.
            if (editor instanceof Editor.Operator
                    && !claims.waitingAmong(List.of(store.id())).isEmpty()) {
                throw new UnusableRow("reference", "awaits_review", "Review the store's proposal first");
            }
            if (heldOrders.countExcluded(store, store.with(after)) > 0) {
                throw new UnusableRow(
                        "hours",
                        "orders_affected",
                        "The hours exclude orders for later. Use changeChainHours with cancelsAtMost");
            }
            if (!isDryRun
                    && !(registerStore.edit(store.id(), store.version(), after, editor)
                            instanceof RegisterStore.StoreEdit.Edited)) {
                throw new IllegalStateException("The chain and the store are locked, so the edit cannot be refused");
            }
            return new Imported(after, RowEffect.CHANGED, store.id());
        }
    }
}
