/// When the house is open, each week and on holidays; and how this device looks.
import { deviceCard } from '../shared/device.js';
import { draw, html, nothing, tell } from '../shared/draw.js';
import { hoursCards } from '../shared/hours.js';
import { reason, say } from '../shared/words.js';
import { isUnderWay, once } from './deeds.js';
import { house, saveHours } from './house.js';

/** @typedef {import('../shared/hours.js').Hours} Hours */
/** @typedef {import('../types.js').Facility} Facility */

/** What is being edited; null: as the platform knows it. @type {Hours | null} */
let draft = null;
let wrong = '';

/** Here an opening has other names. @param {{from: string, to: string}} opening */
const shown = ({ from, to }) => ({ opens: from, closes: to });
/** @param {{opens: string, closes: string}} opening */
const kept = ({ opens, closes }) => ({ from: opens, to: closes });

/** @param {Facility['hours'] | undefined} hours @returns {Hours} */
const read = hours => ({
  weekly: (hours?.weekly ?? []).map(each => ({ day: each.day, ...shown(each) })),
  exceptions: (hours?.exceptions ?? []).map(each => ({ ...each, openings: each.openings.map(shown) })),
});

async function save() {
  if (!draft) return;
  await saveHours({ weekly: draft.weekly.map(each => ({ day: each.day, ...kept(each) })), exceptions: (draft.exceptions ?? []).map(each => ({ ...each, openings: each.openings.map(kept) })) });
  draft = null;
  tell(say.saved);
}

export function hoursPage() {
  const { week, today, special } = hoursCards(draft ?? read(house.profile?.hours), next => { draft = next; wrong = ''; draw(); });
  return html`<main class="split">
    ${week}
    <section class="stack">${today}${special}${deviceCard()}</section>
    ${draft ? html`<div class="end card across"><p class="wrong" role="alert">${wrong}</p><div class="pair"><button @click=${() => { draft = null; wrong = ''; draw(); }}>${say.leaveIt}</button><button class="go" ?disabled=${isUnderWay('hours')} @click=${() => once('hours', save, failure => { wrong = reason(failure); })}>${say.save}</button></div></div>` : nothing}
  </main>`;
}
