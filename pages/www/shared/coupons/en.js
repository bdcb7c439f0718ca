/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  coupon: 'Coupon',
  voucher: 'Voucher',
  offer: (amount, minimum) => `${amount} off ${minimum}`,
  add: (lacking, amount) => `Add ${lacking} for ${amount} off`,
  reduced: sum => `If the missing items are not replaced, you do not pay for them, and the discount is about ${sum}.`,
  ageRestricted: 'A voucher does not apply to goods with an age limit',
  left: count => `${count} left`,
  festival: 'Festival',
};
