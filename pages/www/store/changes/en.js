/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  nowPickup: order => `${order} is now a pickup`,
  goodsOnly: sum => `The customer pays ${sum}, without a delivery fee.`,
  sentAgain: order => `${order} was sent out again by an operator`,
  cameAfterAll: 'The customer took it after all, so the bag is not coming back.',
  paidAsUsual: 'You are paid as usual.',
  earns: sum => `You get ${sum} for this order.`,
  costs: sum => `This order costs you ${sum}.`,
  earnsNothing: 'Nothing is booked to your account for it.',
};
