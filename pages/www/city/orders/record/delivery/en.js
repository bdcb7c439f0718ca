/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Correct the delivery',
  reason: 'Reason',
  done: 'Delivery updated',
  confirm: 'Confirm',
  undo: {
    at_pickup: 'Undo the arrival at the store',
    picked_up: 'Undo the pickup',
    at_dropoff: 'Undo the arrival at the door',
    returning: 'Deliver it after all',
  },
  undoMeans: 'The carrier’s app goes back one step. The history keeps both entries.',
  otherCourier: 'Find another courier',
  otherCourierMeans: 'The delivery is taken from its carrier and offered to couriers.',
  storeDelivers: 'Let the store deliver',
  storeDeliversMeans: 'Ask the store first. It sees the address and earns the delivery tariff.',
  handOver: 'Record the hand-over',
  handOverMeans: 'For a carrier whose phone has failed. Ask the recipient for their code.',
  paidBy: 'Paid',
  ageChecked: 'The recipient’s age was checked',
  methods: { cash: 'In cash', card_at_door: 'By card' },
  sendAgain: 'Send out again',
  sendAgainMeans:
    'Only once the bag is back in the store. Unless the carrier or the store was at fault, the city pays for the first trip.',
  back: 'Confirm the return',
  backMeans: 'The bag is back in the store, and the order ends.',
  wasPaid: { cash: 'It was paid in cash', card_at_door: 'It was paid by card' },
  paymentMeans: amount => `${amount} moves between the carrier’s cash and the card terminals.`,
};
