/// The inventory's services at home, and the form that adds one.
import { requestWithRetry } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { isHomeService } from '../../shared/features.js';
import { openFormDialog } from '../../shared/forms.js';
import { commonTexts } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { html, icon } from '../../shared/render.js';
import { facilityState, refresh } from '../facility.js';
import { texts as keeperTexts } from '../texts.js';
import { addNumberedUnits } from '../units.js';
import { texts } from './texts.js';

const STEP = 30;
const LONGEST = 240;

/** @param {import('../../shared/forms.js').FormValues} answers */
async function create({ name, perHour, perBooking, minutes, workers, radius, travel, waits }) {
  const money = (/** @type {string | undefined} */ amount) =>
    Number(amount) ? { amount: Number(amount), currency: city.currency } : undefined;
  const pricing = { perHour: money(perHour), perBooking: money(perBooking) };
  const { resourceId } = await requestWithRetry('POST', `/v1/facilities/${facilityState.id}/resources`, {
    kind: 'items',
    name,
    features: ['visit'],
    rules: {
      stepMinutes: STEP,
      minMinutes: Number(minutes),
      // Without a price per hour, a longer visit would cost no more.
      maxMinutes: pricing.perHour ? Math.max(LONGEST, Number(minutes)) : Number(minutes),
      leadMinutes: 60,
      bufferAfterMinutes: Number(travel),
      noShowMinutes: Number(waits),
      visitMetres: Math.round(Number(radius) * 1000),
    },
    pricing: pricing.perHour || pricing.perBooking ? pricing : undefined,
  });
  // The service exists even if a worker is missing, so the form must close. Its page shows the workers.
  await addNumberedUnits(resourceId, Number(workers)).catch(() => {});
  await refresh();
  location.hash = `#/things/${resourceId}`;
}

const askForService = () =>
  openFormDialog({
    title: texts.add,
    button: keeperTexts.add,
    successText: commonTexts.saved,
    fields: [
      { name: 'name', label: commonTexts.name, max: 120 },
      { name: 'perHour', label: keeperTexts.prices.perHour, kind: 'money', isOptional: true, hint: texts.free },
      { name: 'perBooking', label: texts.perVisit, kind: 'money', isOptional: true },
      { name: 'minutes', label: texts.minutes, kind: 'number', value: 60, min: STEP, max: 720, step: STEP },
      { name: 'workers', label: texts.workers, kind: 'number', value: 1, min: 1, max: 50 },
      { name: 'radius', label: texts.radius, kind: 'number', value: 3, min: 0.1, max: 50, step: 0.1 },
      { name: 'travel', label: texts.travel, kind: 'number', value: 30, min: 0, max: 1440 },
      { name: 'waits', label: texts.waits, kind: 'number', value: 60, min: 20, max: 1440 },
    ],
    run: create,
  });

/** @param {import('../../types.js').Resource} service */
const serviceRow = service =>
  html`<li class=${service.retired ? 'over' : ''}>
    <a class="grow" href="#/things/${service.resourceId}"><b>${nameOf(service)}</b></a
    ><small
      >${service.retired ? keeperTexts.isRetired : texts.workerCount(service.units.filter(unit => !unit.retired).length)}</small
    >${icon('go', 'faint')}
  </li>`;

export const servicesCard = () =>
  html`<section class="card" aria-labelledby="at-home">
    <h2 id="at-home">${keeperTexts.kinds.visits}<small>${texts.why}</small></h2>
    <ul class="list">
      ${[...facilityState.resources.values()].filter(isHomeService).map(serviceRow)}
    </ul>
    <button @click=${askForService}>${icon('plus')}${texts.add}</button>
  </section>`;
