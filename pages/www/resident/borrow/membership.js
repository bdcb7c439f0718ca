/// For whom a resource is reserved, and the request to be added to those groups.
import { insist } from '../../shared/api.js';
import { groupNames } from '../../shared/care/groups.js';
import { words } from '../../shared/care/words.js';
import { html, icon, nothing } from '../../shared/draw.js';
import { deed, submits, whyRefused } from '../shared/deed.js';
import { textField } from '../shared/form.js';
import { me } from '../shared/frame.js';

let name = me.name.slice(0, 120);
/** @type {Set<string>} the facilities that were asked during this visit */
const asked = new Set();
let hasFailed = false;

/** @param {string} facilityId */
async function request(facilityId) {
  hasFailed = false;
  try {
    await insist('POST', `/v1/facilities/${facilityId}/membership-requests`, { name: name.trim(), ...me.named });
    asked.add(facilityId);
  } catch (failure) {
    hasFailed = true;
    throw failure;
  }
}

/** @param {import('../../types.js').Resource} resource */
export const membershipCard = ({ facilityId, rules }) => html`<section class="card"><p class="row">${icon('people')}<b class="grow">${words.onlyFor(groupNames(rules.groups ?? []))}</b></p>
  ${asked.has(facilityId) ? html`<p role="status">${words.requested}</p>` : html`<details><summary>${words.notListed}</summary>
    <form class="stack" @submit=${submits(() => request(facilityId))}><p class="soft">${words.requestMeans}</p>
      ${textField(words.yourName, name, next => { name = next; }, { need: true, most: 120, complete: 'name' })}${hasFailed ? whyRefused() : nothing}
      <button ?disabled=${deed.isBusy}>${words.request}</button></form></details>`}</section>`;
