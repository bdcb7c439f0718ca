/// Loads the pages' modules in Node, with just enough of a browser for their logic. Nothing is rendered.
import { registerHooks } from 'node:module';
import * as indexedDb from 'fake-indexeddb';
import { resolve } from './resolve.js';

registerHooks({ resolve });

export const PORTO = { country: 'PT', currency: 'EUR', timeZone: 'Europe/Lisbon', languages: ['pt', 'en'] };
export const KYOTO = { country: 'JP', currency: 'JPY', currencyDigits: 0, timeZone: 'Asia/Tokyo', languages: ['en'] };
export const BALTIMORE = {
  country: 'US',
  currency: 'USD',
  timeZone: 'America/New_York',
  languages: ['en'],
  twelveHourClock: true,
};

/** Like a browser's, its entries are its own properties. */
class Storage {
  getItem(key) {
    return Object.hasOwn(this, key) ? this[key] : null;
  }
  setItem(key, value) {
    this[key] = String(value);
  }
  removeItem(key) {
    delete this[key];
  }
}

/** What a browser keeps between visits. */
export const newDevice = () => ({
  localStorage: new Storage(),
  sessionStorage: new Storage(),
  indexedDB: new indexedDb.IDBFactory(),
});

let visits = 0;

/**
 * Starts a visit, as a reload does: every module is loaded afresh. It ends the previous visit.
 * @param {{city?: object, language?: string, device?: object, fetch?: typeof fetch}} [options] `city` is `/city.json`;
 *   without it, the pages' defaults apply
 * @returns {(path: string) => Promise<any>} imports a module of `www`, such as `shared/amounts.js`
 */
export function visit({ city = {}, language = 'en', device = newDevice(), fetch = offline } = {}) {
  device.localStorage.setItem('city', JSON.stringify(city));
  const globals = {
    ...device,
    fetch: async (path, options) => (path === '/city.json' ? Response.json(city) : fetch(path, options)),
    navigator: { languages: [language], userAgent: '' },
    location: { pathname: '/', search: '', hash: '', assign() {} },
    document: { cookie: '', documentElement: { dataset: {} }, querySelector: () => null, addEventListener() {} },
    addEventListener() {},
    // A test calls what a page would repeat.
    setInterval() {},
  };
  for (const [name, value] of Object.entries(globals))
    Object.defineProperty(globalThis, name, { value, configurable: true });
  const query = `?visit=${++visits}`;
  return path => import(new URL(`../../../www/${path}${query}`, import.meta.url).href);
}

async function offline() {
  throw new TypeError('Failed to fetch');
}
