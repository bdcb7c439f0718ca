/// The inventory's services at home, and the form that adds one.
import { requestWithRetry } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { isHomeService } from '../../shared/features.js';
import { openFormDialog } from '../../shared/forms.js';
import { UserError, commonTexts } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { html, icon } from '../../shared/render.js';
import { facilityState, refresh } from '../facility.js';
import { texts as keeperTexts } from '../texts.js';
import { addNumberedUnits } from '../units.js';
import { texts } from './texts.js';

const STEP = 30;
const LONGEST = 240;
/** A series with a named worker can last a year. */
const NAMED_HORIZON_DAYS = 400;

/** @param {import('../../shared/forms.js').FormValues} answers */
async function create({ who, name, perHour, perBooking, minutes, workers, radius, travel, waits }) {
  if (who === 'named' && Number(workers) > 1) throw new UserError(texts.namedIsOne);
  const money = (/** @type {string | undefined} */ amount) =>
    Number(amount) ? { amount: Number(amount), currency: city.currency } : undefined;
  const pricing = { perHour: money(perHour), perBooking: money(perBooking) };
  const service = {
    name,
    features: ['visit'],
    rules: {
      stepMinutes: STEP,
      minMinutes: Number(minutes),
      // Without a price per hour, a longer visit would cost no more.
      maxMinutes: pricing.perHour ? Math.max(LONGEST, Number(minutes)) : Number(minutes),
      leadMinutes: 60,
      horizonDays: who === 'named' ? NAMED_HORIZON_DAYS : undefined,
      bufferAfterMinutes: Number(travel),
      noShowMinutes: Number(waits),
      visitMetres: Math.round(Number(radius) * 1000),
    },
    pricing: pricing.perHour || pricing.perBooking ? pricing : undefined,
  };
  await addService(service, Number(workers));
}

/**
 * @param {object} service
 * @param {number} workers
 */
async function addService(service, workers) {
  const { resourceId } = await requestWithRetry('POST', `/v1/facilities/${facilityState.id}/resources`, {
    kind: 'items',
    ...service,
  });
  // The service exists even if a worker is missing, so the form must close. Its page shows the workers.
  await addNumberedUnits(resourceId, workers).catch(() => {});
  await refresh();
  location.hash = `#/things/${resourceId}`;
}

const askForService = () =>
  openFormDialog({
    title: texts.add,
    button: keeperTexts.add,
    successText: commonTexts.saved,
    fields: [
      {
        name: 'who',
        label: texts.who,
        kind: 'choice',
        options: [
          ['any', texts.anyWorker],
          ['named', texts.namedWorker],
        ],
      },
      { name: 'name', label: commonTexts.name, hint: texts.nameIsPublic, max: 120 },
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

/**
 * Adds a colleague with the same prices, rules and hours. Descriptions and photos are her own.
 * @param {import('../../types.js').Resource} worker
 */
export const askToCopy = ({ features, categories, rules, pricing, hours }) =>
  openFormDialog({
    title: texts.copy,
    button: keeperTexts.add,
    successText: commonTexts.saved,
    fields: [{ name: 'name', label: commonTexts.name, hint: texts.nameIsPublic, max: 120 }],
    run: ({ name }) => addService({ name, features, categories, rules, pricing, hours }, 1),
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
