/// English texts. The keys match those of zh.js.
import { many } from '../../shared/texts/en.js';

/** @type {typeof import('./zh.js').default} */
export default {
  explains: 'Goods are reserved. Each order rings when it is time to pack, and gets its number then.',
  decline: 'Decline',
  declineMeans: 'The order goes to another store. If there is none, it ends free of charge.',
  declined: 'Order declined',
  none: 'No orders for later',
  day: 'Day',
  orders: count => many(count, 'order', 'orders'),
  fulfilments: { delivery: 'Delivery', pickup: 'Pickup' },
  ringsAt: time => `rings at ${time}`,
  round: 'Group buy',
  sheet: 'Packing sheet',
  needed: 'Needed that day',
  inStock: amount => `${amount} in stock`,
  short: amount => `${amount} short`,
  shortage:
    'Some items are short. Restock or count them before packing, or their orders are reduced, reassigned or cancelled.',
  toItems: 'Count items',
  print: 'Print the list',
  affected: count => `${many(count, 'order is', 'orders are')} outside the new hours`,
  affectedMeans:
    'If you save, they go to another store or are cancelled free of charge. Their group buys are cancelled.',
  saveAndCancel: 'Save and cancel them',
  byPlace: 'Group buys by place',
};
