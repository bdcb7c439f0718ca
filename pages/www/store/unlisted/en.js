/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  value: 'Value of the goods',
  badValue: 'Enter an amount above 0, such as 25.50.',
  what: 'What is in the bag (optional)',
  example: 'Such as: 2 bags of groceries',
  goods: 'Goods',
  ageCheck: 'The courier checks the recipient’s age',
  mustBeListed: 'Alcohol, tobacco and medicine must be listed items. Use a counter order for them.',
  looksRestricted: 'This looks like alcohol, tobacco or medicine.',
  needsNoLicence: 'It is not alcohol, tobacco or medicine',
  copyLink: 'Copy the tracking link',
  linkMeans: 'Send it to the customer. It shows the courier’s progress and the delivery code.',
};
