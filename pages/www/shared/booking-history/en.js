/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Corrections and refunds',
  kinds: {
    revived: 'No-show revived',
    lent_early: 'Started early, at no charge',
    fewer_units: 'Fewer items handed out',
    unit_swapped: 'Item swapped',
    unit_lost: 'Item lost',
    cut_short: 'Ended early by staff',
    hand_out_undone: 'Check-out undone',
    return_undone: 'Return undone',
    continues: 'Continues an earlier booking',
    cash_undone: 'Cash payment undone',
    no_show_excused: 'No-show excused',
  },
  corrected: 'Corrected',
  to: {
    original_payment: 'Refund',
    cash: 'Cash refund, from the keeper',
    waived: 'Waived',
  },
  pending: 'On its way',
  failed: 'Refused by the payment provider',
  cancellationReasons: {
    resident_asked: 'The resident asked for it',
    not_usable: 'The room or item cannot be used',
    needed_otherwise: 'The time is needed for something else',
    no_staff: 'No staff are available',
    other: 'Another reason',
  },
  paidBack: {
    alipay: sum => `${sum} goes back to Alipay.`,
    wechat: sum => `${sum} goes back to WeChat Pay.`,
    online: sum => `${sum} goes back to the card or account that paid it.`,
    hold: sum => `The hold of ${sum} on the card or wallet is released.`,
    cash: sum => `The keeper pays ${sum} back in cash.`,
  },
  otherBooking: 'Open the other booking',
  reasons: {
    faulty: 'The item was faulty',
    not_usable: 'The room could not be used',
    charged_by_mistake: 'Charged by mistake',
    goodwill: 'Goodwill',
    other: 'Another reason',
  },
};
