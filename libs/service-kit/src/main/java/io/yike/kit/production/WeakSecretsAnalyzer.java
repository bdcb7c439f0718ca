package io.yike.kit.production;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/// Reports weak secrets in one line instead of a stack trace.
final class WeakSecretsAnalyzer extends AbstractFailureAnalyzer<WeakSecrets> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, WeakSecrets cause) {
        return new FailureAnalysis(
                cause.getMessage(), "Set each variable to a unique secret, e.g. from `openssl rand -hex 24`.", cause);
    }
}
