package io.yike.cli.invariants;

import java.util.List;
import java.util.function.Predicate;

/// Checks invariants against the services' databases.
public interface InvariantCheck {

    /// Checks every invariant, without stopping at a violated one.
    List<Invariant> check();

    /// The kind of damage that a violation of an invariant means.
    enum Harm {

        /// Something that was acknowledged is missing.
        LOST,

        /// Something that may exist once exists twice.
        DOUBLED,

        /// More was sold than was in stock.
        OVERSOLD,

        /// A process that must continue has stopped.
        STUCK,

        /// Two records that must agree differ.
        CONTRADICTED
    }

    /// The result of checking one invariant.
    ///
    /// @param number the number that is printed with it; related invariants share one
    /// @param harm the kind of damage that a violation means
    /// @param statement the invariant in one sentence
    /// @param rowsChecked how many rows were checked
    /// @param violations one sentence each, with ids; empty if it held
    record Invariant(int number, Harm harm, String statement, long rowsChecked, List<String> violations) {

        public Invariant {
            violations = List.copyOf(violations);
        }

        public boolean held() {
            return violations.isEmpty();
        }

        public Invariant without(Predicate<String> isExcused) {
            return new Invariant(
                    number,
                    harm,
                    statement,
                    rowsChecked,
                    violations.stream().filter(isExcused.negate()).toList());
        }
    }
}
