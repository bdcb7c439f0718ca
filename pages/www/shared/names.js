/// Names and descriptions that may exist in two languages. The first is in the city's first language.
import { city } from './city.js';
import { isChinese, language, commonTexts } from './i18n.js';

/** @param {string} text */
const isHan = text => /\p{Script=Han}/u.test(text);

/** A count with a Chinese measure word at the end of a size. */
const COUNT_SUFFIX = /(\d+) ?[个片枚节只支根袋卷粒包抽颗把张棵条]$/;

/**
 * Translates a Chinese count in a size, so that `10 枚` becomes `10 pcs`. An item has only one size text for both
 * languages.
 * @param {string} text a size, or a name that ends in one
 */
export const localizeSize = text =>
  isChinese
    ? text
    : text.replace(COUNT_SUFFIX, (all, count, at) =>
        isHan(text.slice(0, at)) ? all : commonTexts.units(Number(count)),
      );

/**
 * Picks the version in the user's language.
 * @param {string | undefined} first
 * @param {string | undefined} second
 * @returns {string}
 */
export function inLanguage(first, second) {
  if (!first || !second) return first || second || '';
  if (isHan(first) !== isHan(second)) return isHan(first) === isChinese ? first : second;
  return language === city.languages[0] ? first : second;
}

/** @param {{name?: string, secondName?: string}} item */
export const nameOf = ({ name, secondName }) => inLanguage(name, secondName && localizeSize(secondName));

/**
 * The name of a line of a pickup, after the resident's own words for an item that is not listed.
 * @param {{name: string, secondName?: string, description?: string}} line
 */
export const pickupLineName = line => (line.description ? `${line.description} · ${nameOf(line)}` : nameOf(line));

/** @param {{address?: string, secondAddress?: string} | null | undefined} place */
export const addressOf = place => inLanguage(place?.address, place?.secondAddress);

/** Both versions of an address, for a review.
 * @param {{address: string, secondAddress?: string}} place */
export const bothAddresses = ({ address, secondAddress }) =>
  secondAddress ? `${address} / ${secondAddress}` : address;

/**
 * The name of the item on a line of a quote, order, offer or bag.
 * @param {{sku: string, name?: string, secondName?: string}} line
 */
export const lineNameOf = ({ sku, name = sku, secondName }) => nameOf({ name, secondName });

/**
 * The name of the store on a record that copies it; empty if it has none.
 * @param {{storeName?: string, storeSecondName?: string} | undefined} record
 */
export const storeNameIn = record => inLanguage(record?.storeName, record?.storeSecondName);
