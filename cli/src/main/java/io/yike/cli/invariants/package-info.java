/// The invariants that span the databases of an order, and the read-only database access that checks them.
///
/// `yike after-restore` reports their violations. The module `drills` adds all other invariants.
@NullMarked
package io.yike.cli.invariants;

import org.jspecify.annotations.NullMarked;
