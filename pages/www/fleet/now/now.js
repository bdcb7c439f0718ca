/// What a fleet's dispatcher must see: incidents, late deliveries, and who is on shift with what.
import { now, requestWithRetry } from '../../shared/api.js';
import { openFormDialog } from '../../shared/forms.js';
import { formatTime } from '../../shared/i18n.js';
import { fetchAll } from '../../shared/lists.js';
import { nameOf } from '../../shared/names.js';
import { cachedResource, polled } from '../../shared/polling.js';
import { html, icon, nothing, repeat } from '../../shared/render.js';
import { loadStyles } from '../../shared/styles.js';
import { actionsColumn, dataTable, noValue, stateChip } from '../../shared/table/table.js';
import { texts } from './texts.js';

await loadStyles(new URL('../../shared/statement/statement.css', import.meta.url));

/** @typedef {import('../../types.js').Courier} Courier */
/** @typedef {import('../../types.js').Delivery} Delivery */
/** @typedef {import('../../types.js').Incident} Incident */
/** @typedef {{couriers: Courier[], deliveries: Delivery[], incidents: Incident[]}} Work */
/** @typedef {{delivery: Delivery, courier?: Courier, incident?: Incident}} Trouble */

const OPEN_STATES = /** @type {const} */ (['assigned', 'at_pickup', 'picked_up', 'at_dropoff', 'returning']);
const POLL_SECONDS = 10;
const MINUTE_MS = 60_000;

/**
 * Each state is read separately, because the list of all deliveries grows without end.
 * @type {() => import('../../shared/polling.js').Polled<Work>}
 */
const work = polled(async () => {
  const [couriers, incidents, ...byState] = await Promise.all([
    fetchAll('/v1/couriers?onShift=true'),
    fetchAll('/v1/incidents?state=open'),
    ...OPEN_STATES.map(state => fetchAll(`/v1/deliveries?state=${state}`)),
  ]);
  // A delivery that moved on meanwhile is in two lists.
  const deliveries = [...new Map(byState.flat().map(each => [each.deliveryId, each])).values()];
  return { couriers, incidents, deliveries };
}, POLL_SECONDS);

/** @param {Delivery} delivery */
const minutesLate = ({ state, promiseAt, dropoffEta = promiseAt }) =>
  state === 'returning' ? 0 : Math.floor((Math.max(now(), Date.parse(dropoffEta)) - Date.parse(promiseAt)) / MINUTE_MS);

/** @param {Delivery} delivery */
function storeAndNumber({ storeId, number }) {
  const store = cachedResource(`/v1/sellers/${storeId}`);
  return [store && nameOf(store), number && `#${number}`].filter(Boolean).join(' ');
}

/** @param {Delivery} delivery */
const progress = ({ state }) => texts.states[/** @type {(typeof OPEN_STATES)[number]} */ (state)];

/** @param {Courier} [courier] */
const callButton = courier =>
  courier?.phone
    ? html`<a class="button" href="tel:${courier.phone}" aria-label=${texts.callName(courier.name)}
        >${icon('call')}${texts.call}</a
      >`
    : nothing;

/**
 * The service lets a courier give up a delivery only before the pickup.
 * @param {Delivery} delivery
 * @param {Courier} [courier]
 */
function takeOffButton(delivery, courier) {
  if (delivery.state !== 'assigned' && delivery.state !== 'at_pickup') return nothing;
  const ask = () =>
    openFormDialog({
      title: texts.takeOffName(courier?.name ?? ''),
      text: () =>
        html`<p><b>${storeAndNumber(delivery)}</b></p>
          <p>${texts.takeOffMeans}</p>`,
      fields: [{ name: 'reason', label: texts.reason, kind: 'choice', options: Object.entries(texts.reasons) }],
      button: texts.takeOff,
      successText: texts.takenOff,
      run: ({ reason }) =>
        requestWithRetry('POST', `/v1/deliveries/${delivery.deliveryId}/withdraw`, { reason }).finally(work().reload),
    });
  return html`<button @click=${ask}>${texts.takeOff}</button>`;
}

/** @param {Courier} courier */
function endShiftButton({ courierId, name }) {
  const ask = () =>
    openFormDialog({
      title: texts.endShiftOf(name),
      text: () => html`<p>${texts.endShiftMeans}</p>`,
      button: texts.endShift,
      successText: texts.shiftEnded,
      run: () => requestWithRetry('POST', `/v1/couriers/${courierId}/shift/end`).finally(work().reload),
    });
  return html`<button @click=${ask}>${texts.endShift}</button>`;
}

/** @param {Trouble} trouble */
const troubleRow = ({ delivery, courier, incident }) =>
  html`<li>
    <span class="grow"
      ><b>${courier?.name} · ${storeAndNumber(delivery)}</b
      ><small>${progress(delivery)} · ${texts.promisedFor(formatTime(delivery.promiseAt))}</small></span
    >
    ${stateChip(incident ? texts.incidents[incident.reason] : texts.late(minutesLate(delivery)), 'hot')}
    <div class="row wrap">${callButton(courier)}${takeOffButton(delivery, courier)}</div>
  </li>`;

/**
 * Lists the deliveries with an incident, and then the late ones, the latest first.
 * @param {Work} work
 */
function troubleList({ couriers, deliveries, incidents }) {
  /** @type {Trouble[]} */
  const rows = deliveries
    .map(delivery => ({
      delivery,
      courier: couriers.find(each => each.courierId === delivery.courierId),
      incident: incidents.find(each => each.deliveryId === delivery.deliveryId),
    }))
    .filter(({ delivery, incident }) => incident || minutesLate(delivery) > 0)
    .sort((a, b) => Number(!a.incident) - Number(!b.incident) || minutesLate(b.delivery) - minutesLate(a.delivery));
  if (!rows.length) return html`<p class="card soft">${texts.noTrouble}</p>`;
  return html`<section class="card">
    <h2>${texts.trouble}</h2>
    <ul class="list tasks">
      ${repeat(rows, ({ delivery }) => delivery.deliveryId, troubleRow)}
    </ul>
  </section>`;
}

/** @param {Courier} courier */
const lastSeen = ({ position }) =>
  position
    ? texts.ago(Math.max(0, Math.floor((now() - Date.parse(position.at)) / MINUTE_MS)))
    : stateChip(texts.noPosition, 'hot');

export function nowPage() {
  const source = work();
  /** @param {Courier} courier */
  const deliveriesOf = ({ courierId }) => source.value?.deliveries.filter(each => each.courierId === courierId) ?? [];
  /** @param {Courier} courier */
  const carried = courier =>
    deliveriesOf(courier).map(
      delivery =>
        html`<div class="row">
          <span class="grow">${storeAndNumber(delivery)}<small class="line">${progress(delivery)}</small></span
          >${takeOffButton(delivery, courier)}
        </div>`,
    );
  return html`<main>
    ${source.value ? troubleList(source.value) : nothing}
    ${dataTable({
      label: texts.onShift,
      title: texts.onShift,
      source,
      rows: source.value?.couriers,
      key: courier => courier.courierId,
      sort: 'name',
      views: [
        { name: 'all', label: texts.all, test: () => true },
        { name: 'busy', label: texts.busy, test: courier => deliveriesOf(courier).length > 0 },
        { name: 'free', label: texts.free, test: courier => !deliveriesOf(courier).length },
      ],
      search: { label: texts.find, text: ({ name, phone = '' }) => `${name} ${phone}` },
      empty: { icon: 'scooter', text: texts.nobodyOnShift },
      columns: [
        { label: texts.courier, name: 'name', sortBy: courier => courier.name, cell: courier => courier.name },
        { label: texts.call, isLabelHidden: true, cell: callButton },
        {
          label: texts.since,
          name: 'since',
          sortBy: ({ shiftStartedAt = '' }) => shiftStartedAt,
          cell: ({ shiftStartedAt }) => shiftStartedAt && formatTime(shiftStartedAt),
        },
        { label: texts.lastSeen, name: 'seen', sortBy: ({ position }) => position?.at ?? '', cell: lastSeen },
        { label: texts.deliveries, cell: courier => (deliveriesOf(courier).length ? carried(courier) : noValue) },
        actionsColumn(courier => (deliveriesOf(courier).length ? nothing : endShiftButton(courier))),
      ],
    })}
  </main>`;
}
