/// The weekly hours of a home service, within those of its facility.
import { hoursCards } from '../../shared/hours.js';
import { commonTexts } from '../../shared/i18n.js';
import { html, nothing, redraw } from '../../shared/render.js';
import { isRunning, runAction } from '../actions.js';
import { saveOrAsk } from '../closure.js';
import { facilityState } from '../facility.js';
import { toApiWeek, toEditorWeek } from '../openings.js';
import { edit } from '../resource-edit.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Resource} Resource */

/**
 * The hours that are being edited, and the service as it was when the edit began.
 * @type {{seen: Resource, hours: import('../../shared/hours.js').Hours} | undefined}
 */
let draft;

/** @param {typeof draft} next */
function setDraft(next) {
  draft = next;
  redraw();
}

/**
 * @param {Resource} seen
 * @param {Resource['hours']} hours undefined for all of the facility's
 */
const save = (seen, hours) =>
  runAction('hours', () =>
    saveOrAsk(cancelsAtMost => edit(seen, { hours }, cancelsAtMost).then(() => setDraft(undefined))),
  );

/** @param {Resource} service */
export function workingHoursCard(service) {
  const own = draft?.seen.resourceId === service.resourceId ? draft : undefined;
  const saved = { weekly: toEditorWeek((service.hours ?? facilityState.profile?.hours)?.weekly) };
  const { week } = hoursCards(own?.hours ?? saved, hours => setDraft({ seen: own?.seen ?? service, hours }));
  return html`<details>
    <summary>${texts.hours} · ${service.hours ? texts.ownHours : texts.facilityHours}</summary>
    <div class="stack">
      <p class="soft">${texts.hoursMean}</p>
      ${week}
      ${
        own
          ? html`<div class="pair">
              <button @click=${() => setDraft(undefined)}>${commonTexts.leaveIt}</button
              ><button
                class="go"
                ?disabled=${isRunning('hours')}
                @click=${() => save(own.seen, { weekly: toApiWeek(own.hours.weekly) })}
              >
                ${commonTexts.save}
              </button>
            </div>`
          : service.hours
            ? html`<button ?disabled=${isRunning('hours')} @click=${() => save(service, undefined)}>
                ${texts.useFacilityHours}
              </button>`
            : nothing
      }
    </div>
  </details>`;
}
