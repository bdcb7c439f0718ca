/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  allowed: 'May place orders that are paid already',
  testsOn: 'May place test orders',
  testsOff: 'Test orders are off',
  testsMean: 'Its developers use test orders, which reach no store, courier or account.',
  turnTestsOn: 'Allow test orders',
  turnTestsOff: 'Turn off test orders',
  testsBySetting: 'The setting YIKE_SANDBOX_PLATFORMS still allows its test orders.',
  notAllowed: 'Buyers pay through Yike or at the door',
  paidAlreadyMeans:
    'For an order that is paid already, the platform takes the buyer’s money and makes the refunds. It owes you the goods and the delivery.',
  allow: 'Allow orders that are paid already',
  allowMeans:
    'Stores and couriers are owed their money even if the platform does not pay you. Allow this only under a contract.',
  forbid: 'Stop orders that are paid already',
  forbidMeans: 'New orders of this kind are refused. Existing orders continue.',

  merchants: 'Online payments to this store',
  paidDirectly: 'Buyers pay this store directly. It owes you the delivery fee and any commission.',
  doorOnly: 'This store takes payment at the door only, until you confirm a merchant id.',
  notInUse: 'Online payments go to your own account. These ids are used once the city is set to pay stores directly.',
  facility: {
    merchants: 'Online payments to this facility',
    notInUse: 'Online payments go to your own account. Enter an id to have residents pay this facility directly.',
    paidDirectly: 'Residents pay fees and deposits directly to this facility.',
    doorOnly: 'Residents cannot pay this facility with these providers until you confirm its id.',
  },
  providers: { wechatpay: 'WeChat Pay', alipay: 'Alipay', stripe: 'Stripe' },
  ids: {
    wechatpay: 'Sub-merchant id (sub_mchid)',
    alipay: 'Authorisation token (app_auth_token)',
    stripe: 'Connected account (acct_…)',
  },
  ways: {
    wechat_jsapi: 'Inside WeChat (JSAPI)',
    wechat_h5: 'Other phone browsers (H5)',
    wechat_native: 'QR code on a computer (Native)',
    alipay_wap: 'Phone browsers',
    alipay_page: 'Computers',
  },
  h5Means: 'Only if WeChat Pay has approved H5 for this account',
  deduct: 'Deduct the delivery fee and commission',
  sharingMeans: 'The store must have authorised profit sharing (分账). Whatever exceeds its limit stays a debt',
  feeMeans: 'Stripe takes them from each payment as an application fee',
  deducted: 'Your share is deducted',
  notDeducted: 'Your share stays a debt',
  states: { missing: 'No id', unconfirmed: 'Not confirmed', confirmed: 'Confirmed' },
  enter: 'Enter id',
  change: 'Change',
  enterMeans: 'Buyers can pay with this provider only after you confirm the id.',
  confirm: 'Confirm',
  confirmId: 'Confirm the id',
  confirmMeans: 'Check at the provider that the account belongs to this payee. Then enter the id again from there.',
  warnings: {
    operator_pays_fees:
      'Stripe bills its fees for this account’s payments to you, and your ledger does not show them. To avoid this, create a new account that pays its own fees.',
    operator_covers_losses:
      'If refunds or disputes leave this Stripe account with a negative balance, you are liable for it.',
    not_checked:
      'Your Stripe key may not read this account, so it was not checked. Let the key read Connect accounts, then confirm again.',
  },
  renewal: 'The same Alipay account has authorised again',
  renewalMeans: 'Earlier payments and their refunds then use the new token',
  remove: 'Remove',
  removeId: 'Remove the id',
  removeMeans: 'Buyers can no longer pay this account. Earlier payments can still be refunded.',
};
