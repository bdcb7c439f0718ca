/// English texts. The keys match those of zh.js.
import { many } from '../../shared/texts/en.js';

/** @type {typeof import('./zh.js').default} */
export default {
  readWhole: count => `${many(count, 'item', 'items')} updated`,
  wouldChange: (count, added) =>
    `${many(count, 'item', 'items')} will be updated${added ? `, ${added} of them new` : ''}`,
  readAs: (written, price) => `A price of ${written} in the file is read as ${price}`,
  inMajor: currency => `Prices are in ${currency === 'CNY' ? 'yuan' : currency}`,
  inMinor: currency => `Prices are in ${currency === 'CNY' ? 'fen' : 'cents'}`,
  pricesMove: count => `${many(count, 'price changes', 'prices change')} by more than 50%. Please check`,
  notInFile: count => `${many(count, 'item on sale is', 'items on sale are')} not in the file and will not change`,
  linesWrong: count => `${many(count, 'row has', 'rows have')} errors and will be skipped`,
  noDeposits: column => `The column “${column}” is ignored: Yike cannot charge bottle deposits.`,
  units: 'How the units are read',
  rows: count => many(count, 'row', 'rows'),
  byPiece: 'By the piece',
  byPieceOf: size => `By the piece, size “${size}”`,
  byWeight: 'By weight',
  byWeightPer: unit => `By weight, per ${unit}`,
  newCategories: 'New categories',
  whichRestricted: 'Say for each whether it has an age limit or needs a licence. You are asked only once.',
  answerFirst: count => `${many(count, 'category needs', 'categories need')} an answer before you can import.`,
  offSale: 'no',
  someHeld: (count, held) => `${many(count, 'item', 'items')} will be updated, and ${held} held back`,
  mostFail: (count, all, reason) => `${count} of ${all} rows have the same error. ${reason}`,
  checkColumn: column => `Correct the column “${column}”, or change its meaning under “Columns and format”.`,
  pleaseCheck: 'Please check these items',
  doubts: {
    price_zero: 'The price is 0. Ticked items are not imported; untick those that are free.',
    status_unknown: 'The status is not known. Ticked items are not imported; untick those that are on sale.',
    alcohol: 'These look like alcohol. Ticked items get its age check and licence rules.',
    tobacco: 'These look like tobacco. Ticked items get its age check and licence rules.',
    medicine: 'These look like medicine. Ticked items get its licence rules.',
  },
  moreDoubts: count => `Show ${count} more`,
  unlistedDoubts: count => `${many(count, 'more row counts', 'more rows count')} as ticked.`,
  toMend: 'Download the rows with errors to fix and upload again',
  countedThen: time => `Stock as of ${time}`,
  takeThem: count => `Import ${many(count, 'item', 'items')}`,
  problems: {
    price_unit_unclear: 'Which unit are the prices in?',
    currency_not_supported: 'The price column names a currency that this city does not use.',
  },
};
