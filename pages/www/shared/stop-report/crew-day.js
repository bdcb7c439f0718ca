/// What both a crew and an operator can put right in a shift: a stop's report, and a vehicle that leaves the road.
import { hasRole, now, requestWithRetry } from '../api.js';
import { isRunning, openFormDialog, runAction } from '../forms.js';
import { commonTexts, formatTime } from '../i18n.js';
import { binsSummary } from '../materials.js';
import { inLanguage, nameOf } from '../names.js';
import { photosOf } from '../photo.js';
import { html, icon, nothing, showToast } from '../render.js';
import { inOneLanguage } from './address.js';
import { gramsIn, pickupFields, pickupReport, readItemChoices, reasonField, weightField } from './fields.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Stop} Stop */
/** @typedef {() => Promise<unknown>} Reload */
/** @typedef {import('../forms.js').FormValues} FormValues */

export const kilogramsText = (grams = 0) => `${(grams / 1000).toLocaleString(commonTexts.language)} kg`;

/** @param {Stop} stop */
export const loadedText = ({ weightGrams, weightEstimated }) =>
  weightEstimated ? texts.estimated(kilogramsText(weightGrams)) : kilogramsText(weightGrams);

/** @param {Stop} stop */
export const stopName = stop =>
  inOneLanguage(stop.address ?? '') ||
  [inLanguage(stop.name, stop.secondName), binsSummary(stop.bins ?? [])].filter(Boolean).join(' · ') ||
  (stop.items ?? []).map(nameOf).join(', ');

/** @type {(stop: Stop, report: object, reload: Reload) => Promise<unknown>} */
const sendCorrection = ({ stopId }, report, reload) =>
  requestWithRetry('POST', `/v1/stops/${stopId}/corrections`, report)
    .then(reload)
    .then(() => showToast(texts.corrected));

/**
 * Sends the correction of a point's stop, but first queries a weight that is probably a typing error.
 * @param {Stop} stop
 * @param {FormValues} values
 * @param {Reload} reload
 */
async function correctPoint(stop, values, reload) {
  const { minLikelyGrams = 0, maxLikelyGrams = Infinity } = stop;
  const report = { outcome: values.outcome, weightGrams: gramsIn(values), reason: values.reason };
  const isTooLight = report.outcome === 'collected' && report.weightGrams < minLikelyGrams;
  if (report.weightGrams <= maxLikelyGrams && !isTooLight) return sendCorrection(stop, report, reload);
  return openFormDialog({
    title: texts.isWeightRight(kilogramsText(report.weightGrams)),
    text: () =>
      html`<p>${texts.likelyWeight(Math.ceil(minLikelyGrams / 1000), Math.floor(maxLikelyGrams / 1000))}</p>
        <button @click=${() => openCorrection(stop, reload, values)}>${texts.changeWeight}</button>`,
    button: texts.weightIsRight,
    run: () => sendCorrection(stop, report, reload),
  });
}

/**
 * @param {Stop} stop
 * @param {Reload} reload
 * @param {FormValues} [typed] the values of a correction whose weight was queried
 */
export async function openCorrection(stop, reload, typed) {
  const { pickupId, items = [], outcome, weightGrams } = stop;
  // A crew usually corrects its own slip. An operator's reason is shown to the crew.
  const reason = { ...reasonField, value: typed?.reason ?? (hasRole('operator') ? '' : texts.slip) };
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
            value: typed?.outcome ?? outcome,
            options: Object.entries(texts.outcomes),
          },
          weightField(typed ? gramsIn(typed) : weightGrams),
          reason,
        ],
    button: texts.correct,
    run: values =>
      pickupId ? sendCorrection(stop, pickupReport(items, values), reload) : correctPoint(stop, values, reload),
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
        ${loadedText(stop)}${stop.reason ? ` · ${stop.reason}` : ''}</small
      >${stop.photoIds?.length ? html`<span class="row wrap photos">${photosOf(stop.photoIds, texts.crewsPhoto)}</span>` : nothing}</span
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
