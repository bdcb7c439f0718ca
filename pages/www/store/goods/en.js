/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  weighHow: (weight, price) =>
    `${weight} ordered at ${price}. Type the weight, or scan the label. The customer pays for no more than was ordered.`,
  whatIsSoldOut: 'Which items are sold out?',
  goesOffSale:
    'Missing items go off sale, and their free stock is set to 0, until you count or receive them. Items without a count return tomorrow.',
  declineOrder: 'Decline the order',
  refundLater: 'The goods are restocked. Refund them later under Sales.',
  whatIsSaleable: 'What can be sold again?',
  restockMeans:
    'Ticked goods are added to the stock, and refunded with any subsidy if the customer was charged for them. If the courier is at fault, the carrier pays you for the others.',
  addToStock: 'Add to the stock',
  missingSince: time => `Reported missing ${time}. Off sale until you count it`,
  countIt: 'Count',
  soldBy: 'Sold',
  byPiece: 'By the piece',
  byWeight: 'By weight',
  pounds: 'Pounds in the store',
  kilograms: 'Kilograms in the store',
  barcodeNumber: number => `Barcode ${number}`,
  addBarcode: 'Add a barcode',
  barcodeTaken: 'Another item has this barcode.',
  scaleLabels: 'Scale labels',
  layouts: 'Layouts, separated by spaces',
  layoutsMean:
    'One character for each of the 13 digits: a fixed digit, I item number, W grams, P price without the decimal mark, X ignored, C check digit. Examples: 2XIIIIIWWWWWC, 23IIIIIPPPPPC.',
  layoutWrong: 'A layout has 13 characters, starts with a digit and ends with C. It needs I, and either W or P.',
};
