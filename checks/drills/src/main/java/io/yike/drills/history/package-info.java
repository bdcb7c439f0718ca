/// Records a run's requests and responses, and compares them with the services' databases.
///
/// A run records every request, every response and every event that the broker delivered. Afterwards [HistoryCheck]
/// compares the history with [io.yike.drills.check.StoredState]. It depends only on what the API promises, not on how
/// the services work.
@NullMarked
package io.yike.drills.history;

import org.jspecify.annotations.NullMarked;
