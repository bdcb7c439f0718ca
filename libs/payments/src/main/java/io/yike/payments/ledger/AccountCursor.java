package io.yike.payments.ledger;

import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/// The pagination cursor of a list of accounts: the name of the last one.
public final class AccountCursor {

    private AccountCursor() {}

    public static String encode(String name) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(name.getBytes(StandardCharsets.UTF_8));
    }

    public static String decode(String cursor) {
        try {
            String name = new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8);
            if (name.matches("[a-z0-9_:/-]{1,100}")) {
                return name;
            }
            throw new ProblemException(Problem.invalidCursor());
        } catch (IllegalArgumentException _) {
            throw new ProblemException(Problem.invalidCursor());
        }
    }
}
