/// The lock of a room or tool box: its ID and backup code, and the codes that did not reach it.
import { insist } from '../../shared/api.js';
import { answersOf } from '../../shared/deed.js';
import { html, icon } from '../../shared/draw.js';
import { isUnderWay, once } from '../deeds.js';
import { thingName } from '../house.js';
import { time } from '../times.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Resource} Resource */
/** @typedef {import('../../types.js').UnsentCode} UnsentCode */
/** @typedef {(thing: Resource, change: Partial<Resource>) => Promise<void>} Edit */

/** @param {SubmitEvent} event @param {Resource} thing @param {Edit} edit */
function save(event, thing, edit) {
  const form = /** @type {HTMLFormElement} */ (event.target);
  const { lockId, code } = answersOf(event);
  once(thing.resourceId, async () => {
    await edit(thing, { lockId: lockId || undefined });
    if (lockId && code) await insist('PUT', `/v1/resources/${thing.resourceId}/offline-code`, { code });
    form.reset();
  });
}

/** @param {Resource} thing @param {Edit} edit */
export const lockCard = (thing, edit) => html`<form class="card" aria-labelledby="lock" @submit=${(/** @type {SubmitEvent} */ event) => save(event, thing, edit)}>
  <h2 id="lock">${words.lock}<small>${words.lockHow}</small></h2>
  <label class="field">${words.lockId}<small>${words.lockIdHint}</small><input name="lockId" value=${thing.lockId ?? ''} pattern=" *[A-Za-z0-9_\\-]* *" maxlength="100" autocomplete="off" spellcheck="false"></label>
  <label class="field">${words.backupCode}<small>${words.backupCodeHint}</small><input name="code" inputmode="numeric" pattern="[0-9]{4,12}" autocomplete="off"></label>
  <button ?disabled=${isUnderWay(thing.resourceId)}>${words.saveLock}</button></form>`;

/** One entry for each lock, with its earliest code. @param {UnsentCode[]} unsent */
export function unsentPart(unsent) {
  const ofLock = (/** @type {string} */ id) => unsent.filter(each => each.resourceId === id);
  const earliest = unsent.filter(each => ofLock(each.resourceId)[0] === each);
  return html`<section class="stack" aria-labelledby="unsent"><h2 id="unsent">${words.unsent}</h2>${earliest.map(({ resourceId, validFrom, reason }) => {
    const others = ofLock(resourceId).length - 1;
    return html`<div class="card warn"><h3>${thingName(resourceId)}<small class="line">${words.neededFrom(time(validFrom))}${others ? words.more(others) : ''}</small></h3>
      <p>${words.reasons[reason]}</p><a class="button" href="#/things/${resourceId}">${icon('lock')}${words.check}</a></div>`;
  })}</section>`;
}
