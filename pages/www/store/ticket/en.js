/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  placedAt: time => `Ordered ${time}`,
  note: 'Note',
  missing: 'Out of stock',
  byWeight: 'Weighed items are charged by weight, up to this price',
  discount: 'Discount',
  deliveryFee: 'Delivery fee',
  total: 'Total',
  paid: 'Paid. Collect nothing',
  collect: { cash: sum => `Cash due: ${sum}`, card_at_door: sum => `Due by card: ${sum}` },
  phoneEnding: digits => `phone ending ${digits}`,
  invoice: 'Invoice to',
  taxNumber: number => `Tax number ${number}`,
  printing: 'Ticket printing',
  fromDevice: 'Print from this device',
  paper: 'Paper width',
  onAccept: 'Print when an order is accepted',
  howTo:
    'Install the receipt printer on this device first. Start Chrome with --kiosk-printing to skip the print dialog. No alert sounds while that dialog is open.',
  testPrint: 'Print a test page',
};
