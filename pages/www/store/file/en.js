/// English. The keys are those of zh.js.
import { many } from '../../shared/words/en.js';

/** @type {typeof import('./zh.js').default} */
export default {
  readWhole: count => `${many(count, 'item is', 'items are')} up to date`,
  wouldChange: (count, added) => `${many(count, 'item', 'items')} would be up to date${added ? `, ${added} of them new` : ''}`,
  readAs: (written, price) => `A price of ${written} in the file is read as ${price}`,
  inMajor: currency => `They are in ${currency === 'CNY' ? 'yuan' : currency}`,
  inMinor: currency => `They are in ${currency === 'CNY' ? 'fen' : 'cents'}`,
  pricesMove: count => `${many(count, 'price moves', 'prices move')} by more than half. Have a look`,
  notInFile: count => `${many(count, 'item on sale is', 'items on sale are')} not in the file and stay as they are`,
  linesWrong: count => `${many(count, 'line is', 'lines are')} wrong and will be left out`,
  toMend: 'Get the wrong lines, mend them, send them again',
  countedThen: time => `Stock counts as of ${time}`,
  takeThem: count => `Import ${many(count, 'item', 'items')}`,
  problems: {
    price_unit_unclear: 'Which unit are the prices in?',
    currency_not_supported: 'The heading of the prices names another currency than the city uses.',
  },
};
