/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  addAddress: 'Enter the address',
  otherAddress: 'Choose another address',
  change: 'Change',
  useAddress: 'Use this address',
  whoSees: 'Only the worker who comes sees the address and phone number, and only around the visit.',
  workers: 'Number of workers',
  provider: 'Provider',
  reach: distance => `Visits homes within ${distance}`,
  call: 'Call the provider',
  notLeft: 'You are notified when the worker is on the way.',
  onTheWay: (name, time) => `${name || 'The worker'} has been on the way since ${time}.`,
  arrived: name => `${name || 'The worker'} has arrived.`,
  codeMeans: 'Tell it to the worker only at your door. It confirms that they came.',
  payWorker: sum => `Pay the worker ${sum} on arrival.`,
  payEachDate: 'You pay each date when the worker arrives.',
  ifNobodyComes: time => `If no worker has come by ${time}, the booking is cancelled and you pay nothing.`,
  workerAbsent: 'No worker came in time. You pay nothing.',
  nobodyHome: 'The worker found nobody at home. If that is wrong, contact the provider.',
  address: 'Address',
  note: 'Note',
  longerCosts: sum => `More time costs ${sum}. Please arrange it with the worker.`,
};
