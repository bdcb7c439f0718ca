/// A fleet's couriers: the list, and editing, retiring and restoring one.
import { requestWithRetry, sendRequest } from '../../shared/api.js';
import { openFormDialog, runAction } from '../../shared/forms.js';
import { commonTexts } from '../../shared/i18n.js';
import { fetchAll } from '../../shared/lists.js';
import { polled } from '../../shared/polling.js';
import { html } from '../../shared/render.js';
import { actionsColumn, dataTable, noValue, stateChip } from '../../shared/table/table.js';

import { courierImport, vehicleName } from './import.js';
import { hasLogin, loginButtons, logins, loginState, revokeLinks } from './logins.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Courier} Courier */

/** @type {() => import('../../shared/polling.js').Polled<Courier[]>} */
const couriers = polled(async () => {
  const [active, retired] = await Promise.all([fetchAll('/v1/couriers'), fetchAll('/v1/couriers?retired=true')]);
  // A courier who was retired meanwhile is in both lists.
  return [...new Map([...active, ...retired].map(each => [each.courierId, each])).values()];
}, 60);

/**
 * Reads the courier afresh, with a function that saves a change to exactly that version.
 * @param {string} courierId
 */
async function read(courierId) {
  const path = `/v1/couriers/${courierId}`;
  const response = await sendRequest('GET', path);
  /** @type {Courier} */
  const courier = await response.json();
  const { name, phone, capacity, retired } = courier;
  const match = response.headers.get('ETag') ?? '';
  /** @param {object} change */
  const save = change =>
    requestWithRetry('PUT', path, { name, phone, capacity, retired, ...change }, { match }).finally(couriers().reload);
  return { courier, save };
}

/** @param {Courier} listed */
async function edit({ courierId }) {
  const { courier, save } = await read(courierId);
  const vehicles = Object.entries(texts.vehicles);
  openFormDialog({
    title: courier.name,
    fields: [
      { name: 'name', label: texts.name, value: courier.name },
      { name: 'phone', label: texts.phone, kind: 'tel', value: courier.phone, isOptional: true },
      {
        name: 'vehicle',
        label: texts.vehicle,
        kind: 'choice',
        value: courier.vehicle,
        options: courier.vehicle ? vehicles : [['', '–'], ...vehicles],
        isOptional: true,
      },
      { name: 'capacity', label: texts.capacity, kind: 'number', value: courier.capacity, min: 1, max: 5 },
      { name: 'coolBox', label: texts.coolBox, kind: 'tick', value: courier.coolBox },
    ],
    button: commonTexts.save,
    successText: commonTexts.saved,
    run: ({ name, phone, vehicle, capacity, coolBox }) =>
      save({
        name,
        phone: phone || undefined,
        vehicle: vehicle || undefined,
        capacity: Number(capacity),
        coolBox: Boolean(coolBox),
      }),
  });
}

/** @param {Courier} courier */
const askToRetire = courier =>
  openFormDialog({
    title: texts.retireName(courier.name),
    text: () => html`<p>${texts.retireMeans}</p>`,
    button: texts.retire,
    isDestructive: true,
    successText: texts.retired,
    async run() {
      await (await read(courier.courierId)).save({ retired: true });
      await revokeLinks(courier);
    },
  });

/** @param {Courier} courier */
const restore = ({ courierId }) =>
  runAction('restore', async () => (await read(courierId)).save({ retired: false }), texts.restored);

/** @param {Courier} courier */
const buttons = courier =>
  html`${loginButtons(courier)}${
    courier.retired
      ? html`<button class="plain" @click=${() => restore(courier)}>${texts.restore}</button>`
      : html`<button class="plain" @click=${() => runAction('edit', () => edit(courier))}>${texts.edit}</button>
          <button class="plain" @click=${() => askToRetire(courier)}>${texts.retire}</button>`
  }`;

/** @param {Courier} courier */
const state = ({ retired, onShift }) =>
  onShift ? stateChip(texts.onShift) : stateChip(retired ? texts.retired : texts.offShift, 'off');

/** @param {string} fleet the fleet's party */
export function couriersPage(fleet) {
  const source = couriers();
  return html`<main>
    <div class="row wrap">
      <h2 class="grow">${texts.couriers}</h2>
      ${courierImport({ reload: () => Promise.all([source.reload(), logins().reload()]), fleets: [], fleetId: fleet.slice('fleet:'.length) })}
    </div>
    ${dataTable({
      label: texts.couriers,
      source,
      rows: source.value,
      key: courier => courier.courierId,
      sort: 'name',
      views: [
        { name: 'active', label: texts.active, test: courier => !courier.retired },
        { name: 'no-login', label: texts.noLogin, test: courier => !courier.retired && !hasLogin(courier) },
        { name: 'retired', label: texts.retired, test: courier => Boolean(courier.retired) },
      ],
      search: { label: texts.find, text: ({ name, phone = '' }) => `${name} ${phone}` },
      empty: { icon: 'scooter', text: texts.noneYet, hint: texts.columns },
      columns: [
        { label: texts.name, name: 'name', sortBy: courier => courier.name, cell: courier => courier.name },
        { label: texts.phone, cell: courier => courier.phone ?? noValue },
        { label: texts.vehicle, cell: ({ vehicle }) => (vehicle ? vehicleName(vehicle) : noValue) },
        { label: texts.state, cell: state },
        { label: texts.login, cell: loginState },
        actionsColumn(buttons),
      ],
    })}
  </main>`;
}
