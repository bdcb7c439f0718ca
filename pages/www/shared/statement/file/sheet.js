/// CSV files for bookkeepers, in the form that a spreadsheet expects in the reader's language.
import { requestJson, sleep, UnavailableError } from '../../api.js';
import { csvLine, SEPARATOR } from '../../csv.js';
import { DECIMAL_MARK, digitsOf } from '../../i18n.js';
import { texts as statementTexts } from '../texts.js';

const ATTEMPTS = 4;
const TIMEOUT_MS = 30_000;
const MAX_NAME_LENGTH = 60;

/** Excel needs this to read a file as UTF-8. */
export const BYTE_ORDER_MARK = '\uFEFF';

/** @param {unknown[]} cells */
export const sheetLine = cells => csvLine(cells, SEPARATOR);

/** @type {Map<string, number>} */
const digits = new Map();

/**
 * @param {number} amount minor units
 * @param {string} currency
 */
export function amountCell(amount, currency) {
  const count = digits.get(currency) ?? digitsOf(currency);
  digits.set(currency, count);
  return (amount / 10 ** count).toFixed(count).replace('.', DECIMAL_MARK);
}

/**
 * Puts an apostrophe before a reference that a spreadsheet would change: it rounds long numbers, drops leading zeros
 * and reads `3-4` as a date.
 * @param {string | undefined} reference
 * @param {boolean} [inCash]
 */
export function referenceCell(reference = '', inCash = false) {
  if (inCash) return [statementTexts.inCash, reference].filter(Boolean).join(': ');
  return /^\d[\d\s.,:/eE+-]*$/.test(reference) && !/^[1-9]\d{0,10}$/.test(reference) ? `'${reference}` : reference;
}

/**
 * @param {string[]} words what the file is, and whose
 * @param {import('../range.js').Range} range
 */
export const fileName = (words, { from, to }) =>
  `${[...words, from, to]
    .map(word => [...word.replace(/[^\p{L}\p{N}]+/gu, '-')].slice(0, MAX_NAME_LENGTH).join(''))
    .filter(Boolean)
    .join('_')}.csv`;

/**
 * Reads one of a file's many pages, and retries while the API is unavailable.
 * @param {string} path with a query
 * @param {string} [cursor]
 * @returns {Promise<any>}
 */
export async function readPage(path, cursor) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await requestJson('GET', cursor ? `${path}&cursor=${encodeURIComponent(cursor)}` : path, {
        timeoutMs: TIMEOUT_MS,
      });
    } catch (failure) {
      if (!(failure instanceof UnavailableError) || attempt === ATTEMPTS) throw failure;
      await sleep(Math.max(failure.retryAfter ?? 0, 1000 * attempt));
    }
  }
}
