package io.yike.payments.payees;

import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import io.yike.payments.checkout.AccountStatus;
import io.yike.payments.checkout.DeductionProvider.Permission;
import io.yike.payments.checkout.Way;
import io.yike.payments.paidfirst.CheckoutOffer;
import io.yike.payments.paidfirst.Payee;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// Enters, confirms and lists the merchant accounts of one kind of payee. A service's controller checks access first.
public final class PayeeAccounts {

    private static final Logger log = LoggerFactory.getLogger(PayeeAccounts.class);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

    /// A service's table of merchant accounts.
    ///
    /// @param subjects a query for the ids of the orders or bookings of the payee `:payeeId`
    public record Table(String name, String payeeColumn, String subjects) {}

    /// An operator's request to enter an id.
    ///
    /// @param ways whether the account takes each way to pay; null or empty to keep them
    /// @param deducts null to keep it
    public record Entry(
            String merchantId,
            @Nullable Map<String, Boolean> ways,
            @Nullable Boolean deducts) {

        /// Omits the id, so that a secret cannot reach a log.
        @Override
        public String toString() {
            return "Entry[redacted]";
        }
    }

    /// An account as the API shows it.
    ///
    /// @param state "missing", "unconfirmed" or "confirmed"
    /// @param merchantId null if it is missing or a secret
    /// @param ways for each of the city's ways to pay at this provider, whether the account takes it
    /// @param deducts null if the provider cannot deduct
    /// @param warnings the API's names of [AccountStatus.Warning]
    public record Account(
            String provider,
            String state,
            @Nullable String merchantId,
            @Nullable Instant confirmedAt,
            Map<String, Boolean> ways,
            @Nullable Boolean deducts,
            List<String> warnings) {}

    private final Merchants merchants;
    private final CheckoutOffer offer;
    private final TransactionTemplate transaction;
    private final Clock clock;

    public PayeeAccounts(
            Table table, JdbcClient jdbc, CheckoutOffer offer, TransactionTemplate transaction, Clock clock) {
        this.merchants = new Merchants(jdbc, table);
        this.offer = offer;
        this.transaction = transaction;
        this.clock = clock;
    }

    /// Returns the payee of a checkout, with the accounts that are confirmed now. It is empty if no id is entered.
    ///
    /// @param party the payee's account in the ledger
    /// @param share what the payee is expected to owe for the payment, in minor units
    public Optional<Payee> findPayee(UUID payeeId, String name, String party, long share) {
        List<Merchant> entered = merchants.list(payeeId);
        List<Merchant> confirmed = entered.stream()
                .filter(merchant -> merchant.confirmedAt() != null)
                .toList();
        return entered.isEmpty()
                ? Optional.empty()
                : Optional.of(new Payee(
                        name,
                        confirmed.stream().collect(Collectors.toMap(Merchant::provider, Merchant::id)),
                        confirmed.stream()
                                .flatMap(merchant -> merchant.excludedWays().stream())
                                .collect(Collectors.toSet()),
                        new Payee.Share(
                                party,
                                share,
                                confirmed.stream()
                                        .filter(Merchant::deducts)
                                        .map(Merchant::provider)
                                        .collect(Collectors.toSet()))));
    }

    /// Returns the ways to pay that the payee's confirmed accounts take. It is empty if no id is entered.
    public Optional<List<Way>> findWays(UUID payeeId) {
        return findPayee(payeeId, "", "", 0).map(offer::ways);
    }

    /// Returns an account for each provider that the city offers or that has an id.
    public List<Account> list(UUID payeeId) {
        Map<String, Account> accounts = new LinkedHashMap<>();
        offer.ways().stream()
                .map(Way::provider)
                .forEach(provider -> accounts.put(
                        provider,
                        new Account(
                                provider,
                                "missing",
                                null,
                                null,
                                ways(provider, Merchant.EXCLUDED_BY_DEFAULT),
                                deducts(provider, false),
                                List.of())));
        for (Merchant merchant : merchants.list(payeeId)) {
            String provider = merchant.provider();
            accounts.put(
                    provider,
                    new Account(
                            provider,
                            merchant.confirmedAt() == null ? "unconfirmed" : "confirmed",
                            merchant.shownId(),
                            merchant.confirmedAt(),
                            ways(provider, merchant.excludedWays()),
                            deducts(provider, merchant.deducts()),
                            merchant.warnings()));
        }
        return List.copyOf(accounts.values());
    }

    /// Stores an id. Call it outside a transaction, because it may call the provider.
    ///
    /// @throws ProblemException 422 if the entry is refused, or 503 if the provider does not respond
    public void enter(UUID payeeId, String provider, Entry entry, String operator) {
        requireValid(provider, entry.merchantId());
        Map<String, Boolean> ways = Objects.requireNonNullElse(entry.ways(), Map.of());
        Set<Way> before = merchants.list(payeeId).stream()
                .filter(merchant ->
                        merchant.provider().equals(provider) && merchant.id().equals(entry.merchantId()))
                .map(Merchant::excludedWays)
                .findAny()
                .orElse(Merchant.EXCLUDED_BY_DEFAULT);
        Set<Way> excluded = excludedBy(ways, provider, before);
        Boolean deducts = entry.deducts();
        if (Boolean.TRUE.equals(deducts)) {
            prepareDeductions(provider, entry.merchantId());
        }
        transaction.executeWithoutResult(_ -> {
            merchants.enter(payeeId, provider, entry.merchantId(), operator, clock.instant());
            if (!ways.isEmpty()) {
                merchants.exclude(payeeId, provider, excluded);
            }
            if (deducts != null) {
                merchants.setDeducts(payeeId, provider, deducts);
            }
        });
    }

    /// Confirms the id that was entered. Call it outside a transaction, because it may call the provider.
    ///
    /// @param isRenewal whether an Alipay token replaces the previous one of the same account
    /// @throws ProblemException 422 if it is another id or cannot be paid, or 503 if the provider does not respond
    public void confirm(UUID payeeId, String provider, String merchantId, boolean isRenewal, String operator) {
        requireValid(provider, merchantId);
        // Compare first, so that a typing error is not reported as an account that the provider does not know.
        if (merchants.list(payeeId).stream()
                .noneMatch(entered ->
                        entered.provider().equals(provider) && entered.id().equals(merchantId))) {
            throw idDiffers();
        }
        List<AccountStatus.Warning> warnings = requireUsable(provider, merchantId);
        transaction.executeWithoutResult(_ -> {
            if (!merchants.confirm(payeeId, provider, merchantId, warnings, operator, clock.instant())) {
                throw idDiffers();
            }
            if (provider.equals(Merchant.ALIPAY) && isRenewal) {
                merchants.renewAlipayToken(payeeId, merchantId);
            }
        });
    }

    /// Stops new payments to the accounts that were confirmed until that time. Earlier payments keep their account.
    public void withdrawConfirmations(UUID payeeId, Instant until) {
        merchants.withdrawConfirmations(payeeId, until);
    }

    public void remove(UUID payeeId, String provider) {
        merchants.remove(payeeId, provider);
    }

    private List<AccountStatus.Warning> requireUsable(String provider, String merchantId) {
        return switch (offer.checkAccount(provider, merchantId)) {
            case AccountStatus.Usable(List<AccountStatus.Warning> warnings) -> warnings;
            case AccountStatus.NotConnected _ ->
                throw refused("merchant_not_connected", "The account is not connected to the operator's", "merchantId");
            case AccountStatus.ChargesDisabled _ ->
                throw refused("merchant_charges_disabled", "The account cannot take payments yet", "merchantId");
            case AccountStatus.Unknown(String cause) -> {
                log.warn("Reading a payee's account at {} failed: {}", provider, cause);
                throw new ProblemException(Problem.unavailable(RETRY_AFTER));
            }
        };
    }

    private void prepareDeductions(String provider, String merchantId) {
        Permission permission = offer.deductionsAt(provider)
                .map(deductions -> deductions.prepare(merchantId))
                .orElseGet(() -> new Permission.Refused("not_supported"));
        switch (permission) {
            case Permission.Granted _ -> {}
            case Permission.Refused(String reason) -> {
                log.warn("{} refused deductions from a payee's account: {}", provider, reason);
                throw refused(
                        "deduction_not_allowed", "The provider allows no deductions from this account", "deducts");
            }
            case Permission.Unknown(String cause) -> {
                log.warn("Setting up deductions at {} failed: {}", provider, cause);
                throw new ProblemException(Problem.unavailable(RETRY_AFTER));
            }
        }
    }

    private @Nullable Boolean deducts(String provider, boolean isOn) {
        return offer.deductionsAt(provider).isPresent() ? isOn : null;
    }

    private Map<String, Boolean> ways(String provider, Set<Way> excluded) {
        Map<String, Boolean> ways = new LinkedHashMap<>();
        offer.ways().stream()
                .filter(way -> way.provider().equals(provider))
                .forEach(way -> ways.put(WireValues.wireValue(way), !excluded.contains(way)));
        return ways;
    }

    private static Set<Way> excludedBy(Map<String, Boolean> choices, String provider, Set<Way> before) {
        Set<Way> excluded = EnumSet.noneOf(Way.class);
        excluded.addAll(before);
        choices.forEach((name, isTaken) -> {
            Way way = Stream.of(Way.values())
                    .filter(each -> each.provider().equals(provider)
                            && WireValues.wireValue(each).equals(name))
                    .findAny()
                    .orElseThrow(() -> refused("way_not_offered", "This way to pay is not offered", "ways"));
            if (Boolean.TRUE.equals(isTaken)) {
                excluded.remove(way);
            } else {
                excluded.add(way);
            }
        });
        return excluded;
    }

    private static void requireValid(String provider, String merchantId) {
        if (!Merchant.isValid(provider, merchantId)) {
            throw refused("merchant_id_invalid", "The id does not have the provider's format", "merchantId");
        }
    }

    private static ProblemException idDiffers() {
        return refused("merchant_id_differs", "The id differs from the one that was entered", "merchantId");
    }

    private static ProblemException refused(String code, String title, String field) {
        return new ProblemException(Problem.unprocessable(code, title, new FieldProblem(field, code, null)));
    }
}
