/// `yike chaos`: injects faults into a city under load, and checks that nothing was lost.
///
/// [ChaosRun] starts a stack whose parts connect through proxies ([Links]), lets the city place orders, and lets a
/// [FaultInjector] follow a [FaultPlan]. Events arrive twice ([EventDuplicator]) and out of order ([HeldEvents]).
/// Afterwards every acknowledged request and every invariant is checked against the databases ([ChaosReport]).
///
/// Besides the faults, a run provokes these cases:
///
/// - Every second online order is paid at a simulated wallet. Some payers pay twice, pay late, cancel or give up. The
///   wallets drop, repeat or delay three of four payment notifications, and lose the response to every second refund.
/// - Buyers race for the last places of rounds, for the lunches of a meal programme, and for vouchers. These races take
///   place before the first fault, and the run fails if no buyer loses them. A paced run repeats them during the
///   faults.
/// - Independent shops get orders of uncounted goods and of each other's items, and one only calls a courier.
/// - Stores try to take over their deliveries before a courier accepts them. No delivery may have two carriers.
/// - Stores and an operator refund, adjust and correct orders, and refund bookings and pickups. Each acknowledged
///   request must take effect exactly once.
/// - Clients lose responses and retry with the same key. One in twenty repeats a request that was answered.
@NullMarked
package io.yike.drills.chaos;

import org.jspecify.annotations.NullMarked;
