/// What the pages say, in the language of whoever reads, and how they write numbers and times.
import { Away, Refused } from './api.js';
import { city } from './city.js';

/** For the login pages, too. @param {string} name @param {string} value */
const keepForAll = (name, value) => { document.cookie = `${name}=${value}; path=/; max-age=31536000; samesite=lax`; };

const preferred = [/YIKE_LANG=(\w+)/.exec(document.cookie)?.[1], localStorage.getItem('language'), ...navigator.languages];
/** One of the city's languages, such as `zh`. */
export const language = preferred.map(tag => tag?.split('-')[0] ?? '').find(code => city.languages.includes(code)) ?? city.languages[0] ?? 'en';
export const isChinese = language === 'zh';

/** @param {any} english @param {any} own @returns {any} */
const merge = (english, own) => (english?.constructor === Object ? Object.fromEntries(Object.keys({ ...english, ...own }).map(key => [key, merge(english[key], own?.[key])])) : own ?? english);

/** Loads a folder's texts. English fills the gaps of a translation. @param {URL} english its `en.js` @returns {Promise<any>} */
export async function wordsOf(english) {
  const own = await import(new URL(`${language}.js`, english).href).catch(() => null);
  return own && (own.isComplete || isChinese) ? own.default : merge((await import(english.href)).default, own?.default);
}

/** @type {typeof import('./words/zh.js').default} */
export const say = await wordsOf(new URL('words/en.js', import.meta.url));

/** Without a connection they are asked for again after so long, in ms. */
const AGAIN = 5000;
/** The other problems, once the page is there. */
const learnProblems = () => wordsOf(new URL('problems/en.js', import.meta.url)).then(more => { Object.assign(say.problems, more); }, () => { setTimeout(learnProblems, AGAIN); });
if (document.readyState === 'complete') learnProblems(); else addEventListener('load', learnProblems, { once: true });

const root = document.documentElement;
root.lang = say.language;

/** `''`, `elder` or `eldest`: how large everything is. */
export const size = () => localStorage.getItem('size') ?? '';
/** `''`: as the device says; `day`, `night`. */
export const light = () => localStorage.getItem('light') ?? root.dataset.pageLight ?? '';

function dress() {
  root.dataset.pageLight ??= root.dataset.light ?? '';
  if (size()) root.dataset.mode = size(); else delete root.dataset.mode;
  if (light()) root.dataset.light = light(); else delete root.dataset.light;
  keepForAll('YIKE_SIZE', size());
}
dress();

/** @param {string} next */
export function chooseSize(next) { localStorage.setItem('size', next); dress(); }
/** @param {string} next */
export function chooseLight(next) { localStorage.setItem('light', next); dress(); }
/** @param {string} next */
export function chooseLanguage(next) { keepForAll('YIKE_LANG', next); location.reload(); }

/** A failure that says what is wrong in the words of whoever reads it. */
export class Sentence extends Error {}

/**
 * Why something did not work, in words for whoever did it.
 * @param {unknown} failure
 * @returns {string}
 */
export function reason(failure) {
  if (failure instanceof Sentence) return failure.message;
  if (failure instanceof Away) return say.problems.unavailable;
  if (!(failure instanceof Refused)) return say.problems.internal_error;
  /** @type {Record<string, string>} */
  const sentences = say.problems;
  for (const code of [failure.fields[0]?.code, failure.code]) {
    if (code && sentences[code]) return sentences[code];
  }
  return failure.status < 500 ? say.problems.validation_failed : say.problems.internal_error;
}

/** @typedef {{amount: number, currency: string}} Money */

/** @type {Record<string, Intl.NumberFormat>} */
const moneyFormats = {};
/** Browsers round some currencies to fewer digits than ISO 4217 has. @param {string} currency */
const moneyFormat = currency => (moneyFormats[currency] ??= new Intl.NumberFormat(say.language, { style: 'currency', currency,
  ...(currency === city.currency && { currencyDisplay: 'narrowSymbol', minimumFractionDigits: city.currencyDigits, maximumFractionDigits: city.currencyDigits }) }));

export const digitsOf = (currency = city.currency) => moneyFormat(currency).resolvedOptions().maximumFractionDigits ?? 2;
export const currencySign = (currency = city.currency) => moneyFormat(currency).formatToParts(0).find(part => part.type === 'currency')?.value ?? currency;
/** Text for an input. @param {number} amount @param {string} [currency] */
export const toMajor = (amount, currency) => (amount / 10 ** digitsOf(currency)).toFixed(digitsOf(currency));
/** @param {Money} price */
export const money = ({ amount, currency }) => moneyFormat(currency).format(amount / 10 ** digitsOf(currency));

export const cityZone = () => city.timeZone;
/** Of the place that the page is about. @type {string | undefined} */
let ownZone;
/** @param {string} zone */
export function liveIn(zone) { ownZone = zone; }
/** Whose device is set to another city reads the same times as everybody here. */
const zone = () => ownZone ?? cityZone();

/** Making one takes longer than using it a hundred times. @type {Map<string, Intl.DateTimeFormat>} */
const formats = new Map();

/** @param {string} locale @param {Intl.DateTimeFormatOptions} options */
function format(locale, options) {
  const name = `${locale} ${options.timeZone} ${Object.keys(options).length}`;
  const known = formats.get(name) ?? new Intl.DateTimeFormat(locale, options);
  formats.set(name, known);
  return known;
}

/** @param {string | number} at @returns {string} `15:39` */
export const clock = at => format('en-GB', { hour: '2-digit', minute: '2-digit', timeZone: zone() }).format(new Date(at));

/** @param {string | number} at @returns {string} `2026-12-24`, there */
export const date = at => format('en-CA', { timeZone: zone() }).format(new Date(at));

/** @param {string} day `2026-12-24` @returns {string} */
export const dayName = day => format(say.language, { weekday: 'short', day: 'numeric', month: 'numeric', timeZone: 'UTC' }).format(new Date(`${day}T12:00:00Z`));

/** @param {string} day `2026-12-24` @returns {string} with its year, for what is far off or long past */
export const longDay = day => format(say.language, { dateStyle: 'long', timeZone: 'UTC' }).format(new Date(`${day}T12:00:00Z`));

/** When a day begins there. @param {string} day `2026-12-24` @returns {number} ms */
export function midnight(day) {
  const wanted = Date.parse(`${day}T00:00:00Z`);
  let at = wanted;
  // Twice, since the clocks may change between the guess and the truth.
  for (let round = 0; round < 2; round++) at = wanted - (Date.parse(`${new Date(at).toLocaleString('sv', { timeZone: zone() }).replace(' ', 'T')}Z`) - at);
  return at;
}

/** @param {string} day @param {number} days @returns {string} so many days later */
export const later = (day, days) => new Date(Date.parse(`${day}T12:00:00Z`) + days * 86_400_000).toISOString().slice(0, 10);

/** Six digits are read in threes. @param {string} code */
export const inThrees = code => `${code.slice(0, 3)} ${code.slice(3)}`;
