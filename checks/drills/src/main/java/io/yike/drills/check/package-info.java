/// Checks the invariants against the services' databases and the payment provider.
///
/// The checks only read. Each result has the invariant's sentence, the number of rows checked and the violations, so
/// that a reader can judge the check as well as its outcome.
@NullMarked
package io.yike.drills.check;

import org.jspecify.annotations.NullMarked;
