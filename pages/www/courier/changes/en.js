/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  cancelled: order => `${order} was cancelled`,
  byStore: 'The store cannot serve the order.',
  reassigned: order => `${order} goes to another courier`,
  goesBack: order => `${order} must go back to the store`,
  isBack: order => `${order} is back at the store`,
  isLost: order => `${order} has ended`,
  returnConfirmed: 'The return was confirmed for you. You need no code.',
  sentAgain: 'The bag goes out again as a new delivery.',
  shiftStarted: 'Your shift was started',
  shiftEnded: 'Your shift was ended',
  shiftEndsAt: time => `Your shift now ends at ${time}`,
  changedElsewhere: 'This was done by your fleet, by an operator or on another device.',
  payStays: 'You keep what you have earned.',
  notPickedUp: 'No pay, because you had not picked it up.',
  paid: sum => `You earn ${sum} for it.`,
  holdsCash: sum => `You have ${sum} in cash to hand in.`,
  refundIsYours: 'The refund was charged to the delivery.',
};
