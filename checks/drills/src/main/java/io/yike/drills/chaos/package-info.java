/// `yike chaos`: injects faults into a city under load, and checks that nothing was lost.
///
/// [ChaosRun] starts a stack whose parts connect through proxies ([Links]), lets the city place orders, and lets a
/// [FaultInjector] follow a [FaultPlan]. Events arrive twice ([EventDuplicator]) and out of order ([HeldEvents]).
/// Afterwards every acknowledged request and every invariant is checked against the databases ([ChaosReport]).
@NullMarked
package io.yike.drills.chaos;

import org.jspecify.annotations.NullMarked;
