/// English texts. The keys match those of zh.js.
/** @type {typeof import('./zh.js').default} */
export default {
  handedOver: 'Handed over',
  onTime: time => `${time}, on time`,
  yourPay: 'Your pay for this order',
  payOnceConfirmed: 'Your pay, once it is confirmed',
  deliveries: count => `${count} ${count === 1 ? 'delivery' : 'deliveries'}`,
  cashToHandIn: 'Cash to hand in',
  fromThisOrder: sum => `${sum} from this order`,
  saved: 'Saved on this phone',
  beingSent: 'It is being sent. Keep this page open.',
  sentLater: 'It will be sent when you have a signal. Keep this page open.',
  nextStop: 'Next stop',
  done: 'Done',
};
