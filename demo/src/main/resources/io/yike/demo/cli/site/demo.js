/// What the demo's pages share: its addresses, its texts, and the names and host names of its people.
import { formatMoney, language, loadTexts } from '/0/shared/i18n.js';
import { inLanguage } from '/0/shared/names.js';
import { html } from '/0/shared/render.js';

const CHECK_TIMEOUT_MS = 8000;

export const [texts, demo] = await Promise.all([
  loadTexts(new URL('en.js', import.meta.url)),
  fetch('/demo.json').then(response => response.json()),
]);

/** The English names of stores end with the street, which the tours have no room for. */
export const shortName = ({ name, secondName }) => inLanguage(name, secondName.replace(/,.*/, ''));

export const names = Object.fromEntries(
  ['resident', 'courier', 'store', 'keeper', 'facility', 'crew'].map(each => [each, shortName(demo.scene[each])]),
);

export const yuan = fen => formatMoney({ amount: fen, currency: 'CNY' });

/** Operates a simulated device, and returns what it shows. */
export async function operate(path, parameters = {}) {
  const response = await fetch(`/devices/${path}?${new URLSearchParams(parameters)}`, { method: 'POST' });
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

export const gatewayPort = new URL(demo.gateway).port;

/** Whether the browser can connect to a host name and port. Some systems do not resolve `*.localhost`. */
export const canConnect = (host, port = location.port) =>
  fetch(`http://${host}:${port}/icon.svg`, { mode: 'no-cors', cache: 'no-store' }).then(
    () => true,
    () => false,
  );

/** Like `canConnect`, for a page that cannot wait for a slow answer. */
export const isReachable = host =>
  Promise.race([canConnect(host), new Promise(done => setTimeout(done, CHECK_TIMEOUT_MS, false))]);

/** The link that logs in as a person. A browser keeps one session per host name. */
export const loginLink = (person, host, query = '') =>
  `http://${host}:${location.port}/${person}?${query && `${query}&`}lang=${language}`;

const ICONS = { arrow: 'M5 12h14M13 6l6 6-6 6', play: 'M8 6l10 6-10 6z' };

/** An icon that only the demo needs. */
export const demoIcon = name =>
  html`<svg class="icon" data-icon=${name} viewBox="0 0 24 24" aria-hidden="true"><path d=${ICONS[name]}></path></svg>`;
