/// A vending machine in the operator's register: whether its maker's cloud is online, and credentials for that cloud.
import { ask, insist, now } from '../../shared/api.js';
import { toCopy } from '../../shared/copy.js';
import { askFor } from '../../shared/deed.js';
import { html, icon, nothing } from '../../shared/draw.js';
import { freshBy } from '../../shared/fresh.js';
import { clock, date, dayName } from '../../shared/words.js';
import { ofParty } from '../people.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Store} Store */

/** @type {(storeId: string) => import('../../shared/fresh.js').Fresh<import('../../types.js').Availability>} */
const availabilityOf = freshBy(id => ask('GET', `/v1/stores/${id}/availability`), 10);

/** @param {Store} store */
const createCredentials = ({ id, name }) => askFor({
  title: words.createCredentials, button: words.createCredentials, text: () => html`<p>${words.credentialsMean}</p>`,
  run: async () => {
    const { clientId, clientSecret } = await insist('POST', '/v1/clients', { name: `${name} · ${words.cloud}`, roles: ['store'], parties: [`store:${id}`] });
    ofParty(`store:${id}`).look();
    const text = JSON.stringify({ url: location.origin, storeId: id, clientId, clientSecret }, null, 2);
    queueMicrotask(() => askFor({ title: words.credentials, text: () => html`<p>${words.shownOnce}</p>${toCopy(words.cloud, text)}`, button: words.copied, run: async () => {} }));
  },
});

/** @param {string | undefined} pausedAfter */
function connection(pausedAfter) {
  if (!pausedAfter) return html`<span class="chip off">${words.neverOnline}</span>`;
  if (Date.parse(pausedAfter) > now()) return html`<span class="chip">${words.online}</span>`;
  return html`<span class="chip hot">${words.offlineSince(`${dayName(date(pausedAfter))} ${clock(pausedAfter)}`)}</span>`;
}

/** @param {Store} store */
export function machineCard(store) {
  const { value } = availabilityOf(store.id);
  return html`<section class="card" aria-labelledby="cloud"><div class="row wrap"><h3 id="cloud" class="grow">${words.cloud}</h3>${value ? connection(value.pausedAfter) : nothing}</div>
    <p class="soft">${words.cloudMeans}</p>
    <button @click=${() => createCredentials(store)}>${icon('key')}${words.createCredentials}</button></section>`;
}
