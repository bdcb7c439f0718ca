/// Lists every text of the web apps, login pages and messages, and writes them as a language file.
import { requestJson } from '../../../shared/api.js';
import { fillText } from '../../../shared/own-texts.js';
import { AUDIENCES, keysFor, pageOf } from './audiences.js';
import { WORD_LISTS } from './word-lists.js';

/** @typedef {[suffix: string, text: string]} Variant */
/** @typedef {Map<string, Variant[] | null>} Catalogue by key; null for a text that is calculated */

export const BUILT_IN = ['zh', 'en', 'pt'];
/** The locale for numbers and dates, which the gateway sets. */
const LOCALE_KEY = 'web/shared/texts.language';
/** The values for which a text often has other words, by the condition that a language file has for them. */
const SPECIAL = [
  ['none', ''],
  ['0', 0],
  ['1', 1],
];

/**
 * A stand-in for a text's value. It prints as its placeholder, and calculates as a number.
 * @param {number} at
 * @param {number} number
 */
function placeholder(at, number) {
  const text = () => `{${at}}`;
  const methods = { toString: text, toLocaleString: text, toLowerCase: text, toFixed: text, join: text };
  return { ...methods, [Symbol.toPrimitive]: (/** @type {string} */ hint) => (hint === 'number' ? number : text()) };
}

/**
 * Calls a text's function with placeholders. A text whose words depend on a calculation has no such form.
 * @param {(...values: unknown[]) => unknown} write
 * @param {unknown[]} values undefined stands for a placeholder
 * @returns {string | undefined}
 */
function probe(write, values) {
  const [small, large] = [37, 98_765].map(base => {
    try {
      const text = write(...values.map((value, at) => value ?? placeholder(at, base + at)));
      if (typeof text !== 'string' || /undefined|NaN|\[object/.test(text)) return undefined;
      // Intl formats a placeholder as its number.
      return values.reduce(
        (/** @type {string} */ result, _, at) => result.replaceAll((base + at).toLocaleString('en'), `{${at}}`),
        text,
      );
    } catch {
      return undefined;
    }
  });
  return small === large ? small : undefined;
}

/**
 * Returns a function's general text, and a variant for each combination of special values that changes the words.
 * @param {(...values: unknown[]) => unknown} write
 * @returns {Variant[] | null}
 */
function variantsOf(write) {
  /** @type {{suffix: string, values: unknown[]}[]} */
  let cases = [{ suffix: '', values: [] }];
  for (let at = 0; at < write.length; at++)
    cases = cases.flatMap(({ suffix, values }) => [
      { suffix, values: [...values, undefined] },
      ...SPECIAL.map(([name, value]) => ({ suffix: `${suffix}@${at}-${name}`, values: [...values, value] })),
    ]);
  /** @type {Variant[]} */
  const variants = [];
  for (const { suffix, values } of cases.sort((a, b) => a.suffix.split('@').length - b.suffix.split('@').length)) {
    const text = probe(write, values);
    if (text === undefined && !suffix) return null;
    const filled = fillText(
      variants,
      values.map((value, at) => value ?? `{${at}}`),
      'en',
    );
    if (text && text !== filled) variants.push([suffix, text]);
  }
  return variants;
}

/**
 * @param {Catalogue} catalogue
 * @param {string} key
 * @param {any} value
 */
function collect(catalogue, key, value) {
  if (key === LOCALE_KEY || /[\s=@]/.test(key)) return;
  if (typeof value === 'function') catalogue.set(key, variantsOf(value));
  else if (value && typeof value === 'string') catalogue.set(key, [['', value]]);
  else if (value && typeof value === 'object')
    for (const [name, inner] of Object.entries(value)) collect(catalogue, `${key}.${name}`, inner);
}

/**
 * Loads all texts, in English if the language is not built in.
 * @param {string[]} folders from `/languages.json`
 * @param {string} language
 */
export async function loadCatalogue(folders, language) {
  const source = BUILT_IN.includes(language) ? language : 'en';
  const load = (/** @type {string} */ path) => import(new URL(`../../..${path}.js`, import.meta.url).href);
  const [modules, ofServices] = await Promise.all([
    Promise.all(folders.map(folder => load(`${folder}/${source}`))),
    Promise.all(
      ['identity-service', 'webhook-service'].map(service =>
        requestJson('GET', `/v1/services/${service}/texts?language=${source}`),
      ),
    ),
  ]);
  /** @type {Catalogue} */
  const catalogue = new Map();
  for (const { key, text } of ofServices.flatMap(each => each.items)) collect(catalogue, key, text);
  collect(catalogue, 'words', WORD_LISTS);
  folders.forEach((folder, at) => collect(catalogue, `web${folder}`, modules[at].default));
  return catalogue;
}

/** @param {string} text */
const escaped = text =>
  text
    .replace(/\\/g, '\\\\')
    .replace(/\r?\n/g, '\\n')
    .replace(/^\s|\s$/g, space => `\\u${space.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** @param {string} key */
const withoutConditions = key => key.replace(/(@\d-\w+)+$/, '');

/**
 * Writes a language file: each key with the operator's text, if any, under comments with its page and its original.
 * @param {Catalogue} catalogue
 * @param {Record<string, string>} own
 * @param {{audience: string, pages: string[], instructions: string[]}} options an empty audience gives all texts
 */
export function writeTemplate(catalogue, own, { audience, pages, instructions }) {
  const lines = instructions.map(line => `# ${line}`);
  const remaining = new Set(Object.keys(own));
  for (const key of keysFor(catalogue.keys(), audience)) {
    for (const [suffix, text] of catalogue.get(key) ?? []) {
      lines.push('', `# ${pageOf(key, pages)}`, `# ${escaped(text)}`);
      lines.push(`${key}${suffix} = ${escaped(own[key + suffix] ?? '')}`);
      remaining.delete(key + suffix);
    }
  }
  for (const key of keysFor(remaining, audience)) lines.push('', `${key} = ${escaped(own[key] ?? '')}`);
  return `${lines.join('\n')}\n`;
}

/**
 * Compares a language file with the texts that exist.
 * @param {Catalogue} catalogue
 * @param {Record<string, string>} own
 */
export function checkFile(catalogue, own) {
  const placeholders = (/** @type {string} */ text) => text.match(/\{\w+}/g) ?? [];
  const keys = Object.keys(own);
  const unknown = keys.filter(key => !catalogue.get(withoutConditions(key)));
  const wrongValues = keys.filter(key => {
    const allowed = catalogue.get(withoutConditions(key))?.flatMap(([, text]) => placeholders(text));
    return allowed && placeholders(own[key] ?? '').some(name => !allowed.includes(name));
  });
  const translatable = [...catalogue].filter(([, variants]) => variants).map(([key]) => key);
  /** @param {string} audience empty for all */
  function progress(audience) {
    const wanted = keysFor(translatable, audience);
    return { total: wanted.length, translated: wanted.filter(key => own[key]).length };
  }
  const byAudience = Object.keys(AUDIENCES).map(audience => ({ audience, ...progress(audience) }));
  return { unknown, wrongValues, ...progress(''), byAudience };
}
