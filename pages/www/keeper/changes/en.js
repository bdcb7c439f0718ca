/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  cancelled: booking => `Cancelled: ${booking}`,
  moved: booking => `New time: ${booking}`,
  delayed: booking => `No unit yet: ${booking}`,
  delayedWhy: 'The units are overdue, damaged or lost. The resident was notified, and can cancel for free.',
  corrected: booking => `Corrected: ${booking}`,
  refunded: booking => `Refunded or waived: ${booking}`,
  reasons: {
    withdrawn: 'The resident cancelled it.',
    cancelled_by_keeper: 'Staff cancelled it.',
    changed_by_keeper: 'Staff changed the time.',
    closed: 'Its time was closed or blocked.',
    unavailable: 'The item was not returned in time.',
    worker_absent: 'No worker arrived in time.',
  },
  movedByResident: 'The resident changed the time.',
  keeps: sum => `The facility keeps ${sum}.`,
  noFee: 'No fee is charged.',
  fee: sum => `The fee is ${sum}.`,
  facilityBears: sum => `The facility bears ${sum}.`,
  cityBears: sum => `The city bears ${sum}.`,
  payCash: 'Pay it back in cash, and record that under Income.',
};
