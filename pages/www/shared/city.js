// The city's settings from `/city.json`. A first visit uses the copy in the page, and later visits a stored one, also
// offline. Only a page without either waits for them.

/** @type {import('./facts.js').Facts} */
export const city = {
  name: '',
  country: 'CN',
  currency: 'CNY',
  currencyDigits: 2,
  timeZone: 'Asia/Shanghai',
  languages: ['zh', 'en'],
  datum: 'wgs84',
  phoneExample: '131 2345 6789',
};

/**
 * Returns the language of the texts for a reader of a language: English, if it has no translation.
 * @param {string} code
 */
export const textLanguage = code => (city.untranslatedLanguages?.includes(code) ? 'en' : code);

// The stored copy comes first, because a cached page may be older.
const stored = localStorage.getItem('city') ?? document.querySelector('#city-json')?.textContent;
Object.assign(city, JSON.parse(stored ?? '{}'));
let isInUse = Boolean(stored);
const snapshot = () => JSON.stringify({ ...city, helpPhone: undefined });

/** Updates `city`. The page reloads if more than the help phone has changed. */
export async function refreshCity() {
  const response = await fetch('/city.json');
  if (!response.ok && response.status !== 404) return;
  const facts = response.ok ? await response.json() : {};
  const before = snapshot();
  Object.assign(city, { helpPhone: undefined, demoUrl: undefined }, facts);
  localStorage.setItem('city', JSON.stringify(facts));
  if (isInUse && snapshot() !== before) location.reload();
}

const refreshed = refreshCity().catch(() => {});
if (!stored) await Promise.race([refreshed, new Promise(done => setTimeout(done, 3000))]);
isInUse = true;
