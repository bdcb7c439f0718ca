/// What both a crew and an operator can put right in a shift: a stop's report, and a vehicle that leaves the road.
import { hasRole, now, requestWithRetry } from '../api.js';
import { isRunning, openFormDialog, runAction } from '../forms.js';
import { commonTexts, formatTime } from '../i18n.js';
import { inLanguage, nameOf } from '../names.js';
import { html, icon, nothing } from '../render.js';
import { inOneLanguage } from './address.js';
import { gramsIn, pickupFields, pickupReport, readItemChoices, reasonField, weightField } from './fields.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Stop} Stop */
/** @typedef {() => Promise<unknown>} Reload */

export const kilogramsText = (grams = 0) => `${(grams / 1000).toLocaleString(commonTexts.language)} kg`;

/** @param {Stop} stop */
export const stopName = stop =>
  inOneLanguage(stop.address ?? '') ||
  inLanguage(stop.name, stop.secondName) ||
  (stop.items ?? []).map(nameOf).join(', ');

/**
 * @param {Stop} stop
 * @param {Reload} reload
 */
export async function openCorrection(stop, reload) {
  const { stopId, pickupId, items = [], outcome, weightGrams } = stop;
  // A crew usually corrects its own slip. An operator's reason is shown to the crew.
  const reason = hasRole('operator') ? reasonField : { ...reasonField, value: texts.slip };
  openFormDialog({
    title: texts.correctReport,
    text: () => html`<p><b>${stopName(stop)}</b>${pickupId ? html`<small>${texts.correctMeans}</small>` : nothing}</p>`,
    fields: pickupId
      ? pickupFields(items, await readItemChoices(), reason)
      : [
          {
            name: 'outcome',
            label: texts.outcome,
            kind: 'choice',
            value: outcome,
            options: Object.entries(texts.outcomes),
          },
          weightField(weightGrams),
          reason,
        ],
    button: texts.correct,
    successText: texts.corrected,
    run: values =>
      requestWithRetry(
        'POST',
        `/v1/stops/${stopId}/corrections`,
        pickupId
          ? pickupReport(items, values)
          : { outcome: values.outcome, weightGrams: gramsIn(values), reason: values.reason },
      ).then(reload),
  });
}

/**
 * @param {Stop} stop
 * @param {Reload} reload
 */
const finishedRow = (stop, reload) =>
  html`<li>
    <span class="grow"
      ><b>${stopName(stop)}</b
      ><small
        >${formatTime(stop.finishedAt ?? stop.plannedAt)} · ${texts.outcomes[stop.outcome ?? 'collected']} ·
        ${kilogramsText(stop.weightGrams)}</small
      ></span
    >${
      hasRole('operator') || Date.parse(stop.correctableUntil ?? '') > now()
        ? html`<button
            aria-label="${texts.correct}: ${stopName(stop)}"
            @click=${() => runAction('correct', () => openCorrection(stop, reload))}
          >
            ${texts.correct}
          </button>`
        : nothing
    }
  </li>`;

/**
 * @param {Stop[] | null} stops null while they load
 * @param {Reload} reload
 * @param {unknown} [aside]
 */
export const finishedStopsCard = (stops, reload, aside) =>
  html`<section class="card">
    <div class="title">
      <h2>${texts.finished}</h2>
      ${aside}
    </div>
    ${
      stops?.length
        ? html`<ol class="list">
            ${stops.map(stop => finishedRow(stop, reload))}
          </ol>`
        : html`<p class=${stops ? 'soft' : 'ghost'}>${stops ? texts.noneFinished : ''}</p>`
    }
  </section>`;

/**
 * The button that takes a crew off the road, or the one that resumes its shift.
 * @param {import('../../types.js').Crew} crew
 * @param {Reload} reload
 */
export function interruptionPart({ crewId, shift, suspendedFor }, reload) {
  const resume = () =>
    runAction('resume', () => requestWithRetry('POST', `/v1/crews/${crewId}/shift/resume`).then(reload));
  const suspend = () =>
    openFormDialog({
      title: texts.offRoad,
      text: () => html`<p>${texts.offRoadMeans}</p>`,
      fields: [reasonField],
      button: texts.offRoad,
      isDestructive: true,
      run: ({ reason }) => requestWithRetry('POST', `/v1/crews/${crewId}/shift/suspend`, { reason }).then(reload),
    });
  if (shift !== 'ended') return html`<button @click=${suspend}>${texts.offRoad}</button>`;
  return html`${suspendedFor ? html`<p class="note hot">${icon('warn')}<span>${texts.isOffRoad(suspendedFor)}</span></p>` : nothing}
    <button ?disabled=${isRunning('resume')} @click=${resume}>${texts.resume}</button>`;
}
