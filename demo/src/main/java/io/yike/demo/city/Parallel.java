package io.yike.demo.city;

import io.yike.demo.city.api.ApiException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Function;

/// Runs the same task for many inputs, a limited number at a time.
public final class Parallel {

    private Parallel() {}

    /// Runs the work for each input.
    ///
    /// @return the results in the order of the inputs
    /// @throws RuntimeException the first failure, after all inputs have been tried
    public static <A, B> List<B> map(Collection<A> inputs, int atOnce, Function<A, B> work) {
        try (var threads =
                Executors.newFixedThreadPool(atOnce, Thread.ofVirtual().factory())) {
            var futures = threads.invokeAll(inputs.stream()
                    .map(thing -> (Callable<B>) () -> work.apply(thing))
                    .toList());
            var results = new ArrayList<B>(futures.size());
            for (var future : futures) {
                results.add(future.get());
            }
            return results;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ApiException("interrupted", interrupted);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new ApiException("a parallel task failed", failed);
        }
    }
}
