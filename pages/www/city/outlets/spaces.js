/// Idle spaces: an office's list of them, and what opens in which.
import { ask, send } from '../../shared/api.js';
import { link } from '../../shared/address.js';
import { askFor } from '../../shared/deed.js';
import { html, icon, nothing, repeat, tell } from '../../shared/draw.js';
import { fresh } from '../../shared/fresh.js';
import { kindName } from '../../shared/rules.js';
import { whereIs } from '../near.js';
import { asOf } from '../parts.js';
import { importCard } from './file.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Space} Space */
/** @typedef {import('../../../target/types/city-service').components['schemas']['SpaceImport']} SpaceImport */

const SHOWN = 200;

/** @type {() => import('../../shared/fresh.js').Fresh<Space[]>} */
const spaces = fresh(async () => (await ask('GET', '/v1/spaces')).items, 60);

const card = importCard({
  title: words.bringSpaces,
  help: words.bringSpacesMeans,
  send: (query, upload) => /** @type {Promise<SpaceImport>} */ (ask('POST', `/v1/space-imports?${query}`, upload)),
  summary: ({ added, known, unknownCategories }, name) => html`<h3>${name}</h3><p>${words.spacesFound(added, known)}</p>
    ${unknownCategories?.length ? html`<p class="note hot">${icon('warn')}<span>${words.unknownKinds(unknownCategories.join(words.comma))}</span></p>` : nothing}`,
  button: ({ added }) => (added ? words.addSpaces(added) : ''),
});

/** @param {SpaceImport} done */
async function imported({ added, known }) {
  tell(words.spacesAdded(added, known));
  await spaces().look();
}

/** @param {Space} space */
const remove = space => askFor({
  title: space.name, text: () => words.spaceIsLet, button: words.removeSpace, done: words.isDecided,
  run: async () => {
    await send('DELETE', `/v1/spaces/${space.spaceId}`);
    await spaces().look();
  },
});

/** @param {Space} space */
const row = space => html`<li><div class="grow"><a href=${link({ view: 'missing', at: `${space.point.lat.toFixed(6)},${space.point.lng.toFixed(6)}` }, {})}><b>${space.name}</b></a>
    <small>${whereIs(space.point)}${space.squareMetres ? ` · ${space.squareMetres} m²` : ''}${space.categories.length ? ` · ${space.categories.map(kindName).join(words.comma)}` : ''}</small></div>
  ${space.projectId ? html`<a class="chip" href=${link({ view: 'plans' }, {})}>${icon('check')}${words.hasProject}</a>` : html`<button class="plain" aria-label=${`${words.removeSpace}: ${space.name}`} @click=${() => remove(space)}>${words.removeSpace}</button>`}</li>`;

export function spacesPart() {
  const source = spaces();
  const known = source.value ?? [];
  return html`${card(imported)}
    <h2 id="spaces">${words.spaces} <span class="soft">${source.value ? known.length : '…'}</span></h2>
    ${source.value && !known.length ? html`<p class="soft">${words.noSpaces}</p>` : html`<ul class="card list plans" aria-labelledby="spaces">${repeat(known.slice(0, SHOWN), space => space.spaceId, row)}</ul>`}
    ${known.length > SHOWN ? html`<p class="soft">${words.moreSpaces(known.length - SHOWN)}</p>` : nothing}
    ${asOf([{ name: words.spaces, source }])}`;
}
