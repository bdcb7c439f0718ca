/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  orDelivery: 'Or have it delivered for the usual fee',
  rules:
    'You can cancel for free until it closes. If there are too few orders then, yours is cancelled and refunded in full.',
  goShopping: 'Go to the shop',
  alreadyJoined: 'You have joined this group buy. To change your goods, cancel your order and order again.',
  yours: 'See your order',
  toRound: 'See the group buy',
  noRound: 'No group buy is open here now',
  noRoundWhy: 'This link will open the next one.',
  bagName: 'Name on your bag',
  bagNameHint: 'The organiser and the store see it. You collect your bag by this name.',
  bagNameExample: 'Such as 12-606 Lin',
  order: 'Order',
  ordered: 'You have ordered',
  soldOut: 'Sold out',
  noMenu: 'The next menu is not published yet',
  portionsLeft: n => `${n} ${n === 1 ? 'portion' : 'portions'} left`,
  freeToCancel: 'You can cancel for free until the cut-off.',
  toWeek: 'See the week’s menu',
  alreadyOrdered: 'You have ordered this meal. To change it, cancel your order and order again.',
};
