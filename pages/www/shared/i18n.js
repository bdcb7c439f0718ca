/// Loads texts in the user's language, applies the text size and theme, and formats money and times.
import { UnavailableError, ApiError, errorMessages } from './api.js';
import { city, textLanguage } from './city.js';

/**
 * Stores a setting in a cookie, so that the login pages can read it too.
 * @param {string} name
 * @param {string} value
 */
const setCookie = (name, value) => {
  document.cookie = `${name}=${value}; path=/; max-age=31536000; samesite=lax`;
};

const preferred = [
  /YIKE_LANG=(\w+)/.exec(document.cookie)?.[1],
  localStorage.getItem('language'),
  ...navigator.languages,
];
/** The page's language, such as `zh`: the user's most preferred one among the city's languages. */
export const language =
  preferred.map(tag => tag?.split('-')[0] ?? '').find(code => city.languages.includes(code)) ??
  city.languages[0] ??
  'en';
/** The city's name in the user's language. */
export const cityName = (language !== city.languages[0] && city.secondName) || city.name;
export const isChinese = language === 'zh';

/**
 * Joins sentences, and skips the absent ones. Chinese has no space between them.
 * @param {(string | number | false | null | undefined)[]} parts
 */
export const sentences = (...parts) => parts.filter(Boolean).join(isChinese ? '' : ' ');

/**
 * @param {any} english
 * @param {any} translation
 * @returns {any}
 */
const merge = (english, translation) =>
  english?.constructor === Object
    ? Object.fromEntries(
        Object.keys({ ...english, ...translation }).map(key => [key, merge(english[key], translation?.[key])]),
      )
    : (translation ?? english);

/**
 * Loads a folder's texts. English fills the gaps of a translation.
 * @param {URL} english the URL of the folder's `en.js`
 * @returns {Promise<any>}
 */
export async function loadTexts(english) {
  const translation = await import(new URL(`${textLanguage(language)}.js`, english).href).catch(() => null);
  return translation && (translation.isComplete || isChinese)
    ? translation.default
    : merge((await import(english.href)).default, translation?.default);
}

/** @type {typeof import('./texts/zh.js').default} */
export const commonTexts = await loadTexts(new URL('texts/en.js', import.meta.url));
commonTexts.yike = city.brand?.name ?? commonTexts.yike;

/** The delay before a failed load of the error messages is retried. */
const RETRY_MS = 5000;
/** Loads the remaining problem texts. They are large, so a page loads them only when it needs one. */
const loadProblemTexts = () =>
  loadTexts(new URL('problems/en.js', import.meta.url)).then(
    more => {
      Object.assign(commonTexts.problems, more);
    },
    () => {
      setTimeout(loadProblemTexts, RETRY_MS);
    },
  );
errorMessages.load = loadProblemTexts;

const root = document.documentElement;
root.lang = commonTexts.language;
// While English stands in for the city's language, numbers and files follow the country, and words stay English.
if (root.lang === 'en') commonTexts.language = city.numberLocale ?? 'en';

/** The chosen text size: `''`, `elder` or `eldest`. */
export const textSize = () => localStorage.getItem('size') ?? '';
/** The chosen theme: `day`, `night`, or `''` to follow the device. */
export const theme = () => localStorage.getItem('light') ?? root.dataset.pageLight ?? '';

function applyAppearance() {
  root.dataset.pageLight ??= root.dataset.light ?? '';
  if (textSize()) root.dataset.mode = textSize();
  else delete root.dataset.mode;
  if (theme()) root.dataset.light = theme();
  else delete root.dataset.light;
  setCookie('YIKE_SIZE', textSize());
}
applyAppearance();

/** @param {string} next */
export function setTextSize(next) {
  localStorage.setItem('size', next);
  applyAppearance();
}
/** @param {string} next */
export function setTheme(next) {
  localStorage.setItem('light', next);
  applyAppearance();
}
/** @param {string} next */
export function setLanguage(next) {
  setCookie('YIKE_LANG', next);
  location.reload();
}

/** An error whose message is translated and can be shown to the user. */
export class UserError extends Error {}

/**
 * Returns the translated message for a failure.
 * @param {unknown} failure
 * @returns {string}
 */
export function errorMessage(failure) {
  if (failure instanceof UserError) return failure.message;
  if (failure instanceof UnavailableError) return failure.isBusy ? commonTexts.busy : commonTexts.problems.unavailable;
  if (!(failure instanceof ApiError)) return commonTexts.problems.internal_error;
  /** @type {Record<string, string>} */
  const messages = commonTexts.problems;
  for (const code of [failure.fields[0]?.code, failure.code]) {
    if (code && messages[code]) return messages[code];
  }
  return failure.status < 500 ? commonTexts.problems.validation_failed : commonTexts.problems.internal_error;
}

/** @typedef {{amount: number, currency: string}} Money */

/** @type {Record<string, Intl.NumberFormat>} */
const moneyFormats = {};
/**
 * Returns a currency's cached formatter. It sets the number of decimals, because browsers use fewer than ISO 4217 for
 * some currencies.
 * @param {string} currency
 */
const moneyFormat = currency =>
  (moneyFormats[currency] ??= new Intl.NumberFormat(commonTexts.language, {
    style: 'currency',
    currency,
    ...(currency === city.currency && {
      currencyDisplay: 'narrowSymbol',
      minimumFractionDigits: city.currencyDigits,
      maximumFractionDigits: city.currencyDigits,
    }),
  }));

export const digitsOf = (currency = city.currency) =>
  moneyFormat(currency).resolvedOptions().maximumFractionDigits ?? 2;
export const currencySign = (currency = city.currency) =>
  moneyFormat(currency)
    .formatToParts(0)
    .find(part => part.type === 'currency')?.value ?? currency;
export const DECIMAL_MARK = (0.5).toLocaleString(commonTexts.language).includes(',') ? ',' : '.';
/**
 * Converts minor units to the text of an input field, such as `12.50` or `12,50`.
 * @param {number} amount
 * @param {string} [currency]
 */
export const toMajor = (amount, currency) =>
  (amount / 10 ** digitsOf(currency)).toFixed(digitsOf(currency)).replace('.', DECIMAL_MARK);
/** @param {Money} price */
export const formatMoney = ({ amount, currency }) => moneyFormat(currency).format(amount / 10 ** digitsOf(currency));

export const cityZone = () => city.timeZone;
/**
 * The time zone of the store or facility that the page shows.
 * @type {string | undefined}
 */
let placeZone;
/** @param {string} displayZone */
export function setTimeZone(displayZone) {
  placeZone = displayZone;
}
/** Times are shown in the place's zone, whatever the device's zone is. */
const displayZone = () => placeZone ?? cityZone();

/**
 * The date formatters, cached because creating one takes longer than using it a hundred times.
 * @type {Map<string, Intl.DateTimeFormat>}
 */
const formats = new Map();

/**
 * @param {string} locale
 * @param {Intl.DateTimeFormatOptions} options
 */
function dateFormat(locale, options) {
  const name = `${locale} ${Object.entries(options)}`;
  const cached = formats.get(name) ?? new Intl.DateTimeFormat(locale, options);
  formats.set(name, cached);
  return cached;
}

/**
 * @param {string | number} at
 * @returns {string} the time in the display zone, such as `15:39`, for calculations and time fields
 */
export const localTime = at =>
  dateFormat('en-GB', { hour: '2-digit', minute: '2-digit', timeZone: displayZone() }).format(new Date(at));

/**
 * @param {string} time `15:39`
 * @returns {string} the time as the city writes it: `15:39` or `3:39 PM`
 */
export function formatClock(time) {
  const hour = Number(time.slice(0, 2)) % 24;
  return city.twelveHourClock && root.lang === 'en'
    ? `${hour % 12 || 12}${time.slice(2, 5)}\u00a0${hour < 12 ? 'AM' : 'PM'}`
    : time;
}

/** @param {string | number} at */
export const formatTime = at => formatClock(localTime(at));

/**
 * @param {string | number} at
 * @returns {string} the date in the display zone, such as `2026-12-24`
 */
export const localDate = at => dateFormat('en-CA', { timeZone: displayZone() }).format(new Date(at));

/** English puts the month first only in the United States. */
const dateLocale = root.lang === 'en' && city.country !== 'US' ? 'en-GB' : root.lang;

/**
 * Formats a date in the reader's language. Chinese gets a space between digits and characters.
 * @param {string} day `2026-12-24`
 * @param {Intl.DateTimeFormatOptions} [options] default: `16 Jan`, `Jan 16` or `1 月 16 日`
 */
export const formatDate = (day, options = { day: 'numeric', month: 'short' }) =>
  dateFormat(dateLocale, { ...options, timeZone: 'UTC' })
    .format(new Date(day))
    .replace(/(\d)([年月日])/g, '$1 $2 ')
    .trim();

/**
 * @param {string} day `2026-12-24`
 * @returns {string} `Sat 16 Jan`, `Sat, Jan 16` or `1 月 16 日 周六`
 */
export const formatDay = day => formatDate(day, { weekday: 'short', day: 'numeric', month: 'short' });

/**
 * @param {string} day `2026-12-24`
 * @returns {string} the date in words, including the year
 */
export const formatLongDay = day => formatDate(day, { dateStyle: 'long' });

/**
 * Returns the start of a day in the display zone.
 * @param {string} day `2026-12-24`
 * @returns {number} epoch milliseconds
 */
export function startOfDay(day) {
  const wanted = Date.parse(`${day}T00:00:00Z`);
  let at = wanted;
  // Two iterations, because a daylight saving change may lie between the guess and the result.
  for (let round = 0; round < 2; round++)
    at =
      wanted -
      (Date.parse(`${new Date(at).toLocaleString('sv', { timeZone: displayZone() }).replace(' ', 'T')}Z`) - at);
  return at;
}

/**
 * @param {string} day
 * @param {number} days
 * @returns {string} the date that many days later
 */
export const addDays = (day, days) =>
  new Date(Date.parse(`${day}T12:00:00Z`) + days * 86_400_000).toISOString().slice(0, 10);

/**
 * Groups a six-digit code in threes.
 * @param {string} code
 */
export const formatCode = code => `${code.slice(0, 3)} ${code.slice(3)}`;
