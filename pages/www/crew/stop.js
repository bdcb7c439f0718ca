/// The stop in hand: where, how to carry it, and how it went.
import { draftOf, keepDraft, toPicture, toText } from '../shared/draft.js';
import { TOLD_FOR, dial, draw, html, icon, nothing, tell } from '../shared/draw.js';
import { wayTo } from '../shared/maps.js';
import { heldOf, put, undo } from '../shared/outbox.js';
import { camera, photosOf } from '../shared/photo.js';
import { clock, money, say } from '../shared/words.js';
import { goOn, minutesTo, route, stateOf, stops } from './route.js';
import { words } from './words.js';

/** @typedef {import('../types.js').Stop} Stop */
/** @typedef {'partly' | 'refused' | 'no_access'} Trouble */

const TROUBLES = /** @type {const} */ (['partly', 'refused', 'no_access']);
const MOST_KILOGRAMS = 40_000;

/** @typedef {{stopId: string, weight: string, trouble: Trouble | '', why: string, photo: string, left: number[], isInTrouble: boolean}} Said `left`: lines that stay */

/** @returns {Said} */
const fresh = () => ({ stopId: '', weight: '', trouble: '', why: '', photo: '', left: [], isInTrouble: false });
/** Of the stop in hand; a reload finds it again. */
let said = fresh();

/** @param {Partial<Said>} next @param {Said} [of] */
function note(next, of = said) {
  Object.assign(of, next);
  keepDraft(`stop ${of.stopId}`, of);
  draw();
}

/** A house, or a point where bins stand. @param {Stop} stop */
export const placeOf = stop => stop.address ?? stop.name ?? words.onTheMap;

/** @param {Stop} stop */
export const whatOf = stop => (stop.items?.length ? stop.items.map(item => (item.quantity > 1 ? `${item.name} × ${item.quantity}` : item.name)) : stop.materials.map(material => words.materials[material])).join(say.comma);

/** What the house says beforehand: stairs, persons, and who helps. @param {Stop} stop */
function burdens(stop) {
  const { standing, items = [] } = stop;
  if (!standing) return nothing;
  const isHeavy = items.some(item => route.heavy.includes(item.name));
  const stairs = standing.where !== 'inside' ? words.standsAt[standing.where] : words.floor(standing.floor, standing.lift);
  return html`<ul class="row wrap"><li class="chip ${standing.where === 'inside' && !standing.lift && standing.floor > 1 ? 'hot' : ''}">${stairs}</li>
    ${isHeavy ? html`<li class="chip hot">${words.twoPersons}</li>` : nothing}${standing.assisted ? html`<li class="chip hot">${words.nobodyHelps}</li>` : nothing}</ul>`;
}

/** What the resident photographed; without a connection, nothing. @param {Stop} stop */
const photos = stop => (stop.itemPhotoIds?.length ? html`<div class="row wrap photos">${photosOf(stop.itemPhotoIds, words.photoOfIt)}</div>` : nothing);

/** What the resident pays the crew, less the price of lines that stay behind. @param {Stop} stop */
function payment({ pickupId, dueAtDoor, items = [] }) {
  const trouble = said.isInTrouble ? said.trouble : '';
  if (!pickupId) return nothing;
  const left = trouble === 'partly' ? items.filter(item => said.left.includes(item.line)) : [];
  const amount = dueAtDoor && (!trouble || trouble === 'partly') ? left.reduce((rest, item) => rest - (item.price?.amount ?? 0), dueAtDoor.amount) : 0;
  return dueAtDoor && amount ? html`<p class="note hot">${icon('till')}<span><b>${words.collectPayment(money({ ...dueAtDoor, amount }))}</b></span></p>` : html`<p class="soft">${words.noPayment}</p>`;
}

/** @param {Stop} stop */
function card(stop) {
  const minutes = minutesTo(stop);
  const isHere = stateOf(stop) === 'arrived';
  return html`<section class="card ${isHere ? '' : 'now'}">
    <header class=${isHere ? '' : 'head'}><p class="soft">${isHere ? words.youAreHere : words.plannedAt(clock(stop.plannedAt))}</p>
      <h1 class="say">${placeOf(stop)}${stop.address && stop.name ? html`<small>${words.askFor(stop.name)}</small>` : nothing}</h1>
      ${isHere ? nothing : dial(minutes / 15, Math.abs(minutes) < 100 ? Math.abs(minutes) : '···', minutes < 0 ? say.minutesLate : say.minutes)}</header>
    <div role="status">${route.told.includes(stop.jobId) ? html`<p class="note hot">${icon('warn')}<span>${words.toldOtherwise}</span></p>` : nothing}</div>
    ${burdens(stop)}
    ${stop.note ? html`<p class="note">${icon('bell')}<span>${stop.note}</span></p>` : nothing}
    <ul class="list items">${stop.items?.length ? stop.items.map(item => html`<li><b>${item.quantity}</b><span class="grow">${item.name}</span></li>`) : stop.materials.map(material => html`<li>${icon('again')}<span class="grow">${words.materials[material]}</span></li>`)}</ul>
    ${payment(stop)}
    ${photos(stop)}
    ${isHere ? nothing : wayTo(stop.place, placeOf(stop))}
  </section>`;
}

/** @param {Stop} stop @param {string} name @param {string} title @param {Record<string, unknown>} [body] @param {{photo?: Blob}} [more] @param {number} [wait] */
function done(stop, name, title, body = {}, more = {}, wait = 0) {
  navigator.vibrate?.(50);
  const undoable = heldOf(stop.stopId).length ? 0 : wait;
  if (undoable) tell(title, () => undo(stop.stopId, name));
  return put({ about: stop.stopId, name, title: `${title}${say.comma}${placeOf(stop)}`, path: `/v1/stops/${stop.stopId}/${name}`, body, isTimed: true, ...more, ...(more.photo && { photoPath: '/v1/photos' }) }, undoable);
}

/** Why this step is to be done again. @param {Stop} stop */
function refusal(stop) {
  const wrong = heldOf(stop.stopId)[0]?.wrong;
  /** @type {Record<string, string>} */
  const sentences = say.problems;
  return wrong ? html`<p class="wrong" role="alert">${icon('warn')}${sentences[wrong] ?? say.problems.internal_error}</p>` : nothing;
}

/** @param {string} kilograms as people write them */
export const gramsOf = kilograms => Math.round(Number(kilograms.replace(',', '.')) * 1000);
const grams = () => gramsOf(said.weight);

const weight = () => html`<label class="field weight">${words.weight}<input class="digits mid" inputmode="decimal" autocomplete="off" maxlength="7" .value=${said.weight} @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => note({ weight: event.target.value })}></label>`;

const isWeighed = () => grams() >= 0 && said.weight.trim() !== '' && grams() <= MOST_KILOGRAMS * 1000;

/** @param {Stop} stop @param {Record<string, unknown>} body @param {string} title */
async function finish(stop, body, title) {
  const { photo } = said;
  said = fresh();
  await done(stop, 'finish', title, body, photo ? { photo: toPicture(photo) } : {});
  keepDraft(`stop ${stop.stopId}`, null);
  goOn();
  scrollTo(0, 0);
  draw();
}

/** Not all, or nothing: which, why, and what it looked like. @param {Stop} stop */
function troublePart(stop) {
  const isPoint = !stop.pickupId;
  const isPartly = said.trouble === 'partly';
  const lines = stop.items ?? [];
  const needsLines = isPartly && !isPoint;
  const isWhole = said.trouble && said.why.trim().length >= 3 && said.photo && (!isPartly || !isPoint || isWeighed()) && (!needsLines || (said.left.length > 0 && said.left.length < lines.length));
  return html`
    <fieldset class="stack"><legend>${words.howMuch}</legend>${TROUBLES.filter(each => isPoint || each !== 'partly' || lines.length > 1).map(each => html`<label class="pick line"><input type="radio" name="trouble" .checked=${said.trouble === each} @change=${() => note({ trouble: each })}><span>${words.troubles[each]}</span></label>`)}</fieldset>
    ${needsLines ? html`<fieldset><legend>${words.whatStays}</legend>${lines.map(item => html`<label class="tick"><input type="checkbox" .checked=${said.left.includes(item.line)} @change=${() => note({ left: said.left.includes(item.line) ? said.left.filter(line => line !== item.line) : [...said.left, item.line] })}><span>${item.name}</span></label>`)}</fieldset>` : nothing}
    ${isPartly && isPoint ? weight() : nothing}
    <fieldset class="row wrap"><legend>${words.why}</legend>${words.reasons.map((/** @type {string} */ each) => html`<label class="pick"><input type="radio" name="why" .checked=${said.why === each} @change=${() => note({ why: each })}><span>${each}</span></label>`)}</fieldset>
    <label class="field">${words.orSay}<input maxlength="200" autocomplete="off" .value=${words.reasons.includes(said.why) ? '' : said.why} @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => note({ why: event.target.value })}></label>
    <div class="row wrap">${camera(said.photo ? words.anotherPhoto : words.takePhoto, async picture => { const of = said; note({ photo: await toText(picture) }, of); }, 'grow')}${said.photo ? html`<span class="chip">${icon('check')}${words.hasPhoto}</span>` : nothing}</div>
    <button class="go big end" ?disabled=${!isWhole} @click=${() => finish(stop, { outcome: said.trouble, reason: said.why.trim(), ...(isPartly && isPoint && { weightGrams: grams() }), ...(needsLines && { refusedLines: said.left }) }, words.troubles[/** @type {Trouble} */ (said.trouble)])}>${words.done}</button>
    <button class="plain" @click=${() => note({ isInTrouble: false })}>${say.back}</button>`;
}

/** @param {Stop} stop */
export function stopPart(stop) {
  if (said.stopId !== stop.stopId) said = draftOf(`stop ${stop.stopId}`) ?? { ...fresh(), stopId: stop.stopId };
  if (stateOf(stop) !== 'arrived') {
    return html`${refusal(stop)}${card(stop)}`;
  }
  const isPoint = !stop.pickupId;
  return html`${refusal(stop)}${card(stop)}
    ${said.isInTrouble ? troublePart(stop) : html`
      ${isPoint ? weight() : nothing}
      <button @click=${() => note({ isInTrouble: true })}>${words.notAll}</button>
      <button class="go big end" ?disabled=${isPoint && !isWeighed()} @click=${() => finish(stop, { outcome: 'collected', ...(isPoint && { weightGrams: grams() }) }, words.loaded)}>${words.loaded}</button>`}`;
}

/** The one next step while the crew is on its way. */
export function arriveButton() {
  const [stop] = stops();
  return stop && stateOf(stop) !== 'arrived' ? html`<button class="go big end" @click=${() => { done(stop, 'arrive', words.here, {}, {}, TOLD_FOR); route.inHand = stop.jobId; }}>${words.here}</button>` : nothing;
}
