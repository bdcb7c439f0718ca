package io.yike.webhook.delivering;

import io.yike.webhook.subscribing.AddressRules;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.hc.client5.http.DnsResolver;

/// Resolves a host name to allowed addresses only. The HTTP client connects to exactly these addresses, so DNS
/// rebinding cannot lead it elsewhere.
///
/// Lookups run on platform threads with a timeout, because the operating system's lookup blocks even a virtual thread's
/// carrier for as long as a foreign name server delays it.
final class CheckedResolver implements DnsResolver {

    /// The maximum number of addresses returned per host. The HTTP client tries to connect to each in turn.
    private static final int MAX_ADDRESSES = 2;

    private static final int MAX_CONCURRENT_LOOKUPS = 256;

    /// The host name resolves only to forbidden addresses.
    static final class RefusedAddress extends UnknownHostException {

        RefusedAddress(String host) {
            super(host);
        }
    }

    /// A DNS lookup.
    @FunctionalInterface
    interface Lookup {

        InetAddress[] all(String host) throws UnknownHostException;
    }

    private final AddressRules rules;
    private final Lookup lookup;
    private final Duration timeout;
    private final ThreadPoolExecutor lookups = new ThreadPoolExecutor(
            0,
            MAX_CONCURRENT_LOOKUPS,
            30,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().name("lookup-", 0).daemon().factory());

    CheckedResolver(AddressRules rules, Lookup lookup, Duration timeout) {
        this.rules = rules;
        this.lookup = lookup;
        this.timeout = timeout;
    }

    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
        InetAddress[] allowedAddresses = Arrays.stream(lookUp(host))
                .filter(rules::allow)
                .limit(MAX_ADDRESSES)
                .toArray(InetAddress[]::new);
        if (allowedAddresses.length == 0) {
            throw new RefusedAddress(host);
        }
        return allowedAddresses;
    }

    @Override
    public String resolveCanonicalHostname(String host) {
        return host;
    }

    void close() {
        lookups.shutdownNow();
    }

    private InetAddress[] lookUp(String host) throws UnknownHostException {
        Future<InetAddress[]> pendingLookup;
        try {
            pendingLookup = lookups.submit(() -> lookup.all(host));
        } catch (RejectedExecutionException tooMany) {
            throw unknown(host, tooMany);
        }
        try {
            return pendingLookup.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            throw unknown(host, failed);
        } catch (TimeoutException slow) {
            pendingLookup.cancel(true);
            throw unknown(host, slow);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            pendingLookup.cancel(true);
            throw unknown(host, stopping);
        }
    }

    private static UnknownHostException unknown(String host, Throwable cause) {
        UnknownHostException unknown = new UnknownHostException(host);
        unknown.initCause(cause);
        return unknown;
    }
}
