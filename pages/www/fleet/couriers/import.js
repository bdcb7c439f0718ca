/// Imports a list of couriers, on a fleet's page and in the console.
import { requestJson } from '../../shared/api.js';
import { chooser } from '../../shared/forms.js';
import { fileButton } from '../../shared/import/sheet.js';
import { PartyImport } from '../../shared/parties/import.js';
import { Links } from '../../shared/parties/links.js';
import { html, nothing } from '../../shared/render.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').CourierImport} CourierImport */

/**
 * What the page that shows the button has passed.
 * @type {{reload: () => unknown, fleets: [string, string][], fleetId?: string}}
 */
let host = { reload: () => {}, fleets: [] };

/** @param {string} vehicle */
export const vehicleName = vehicle => /** @type {Record<string, string>} */ (texts.vehicles)[vehicle] ?? vehicle;

/** @type {PartyImport<CourierImport>} */
const list = new PartyImport({
  service: 'dispatch-service',
  name: 'couriers',
  send: (query, upload) =>
    requestJson('POST', `/v1/courier-imports?${query}${host.fleetId ? `&fleetId=${host.fleetId}` : ''}`, upload),
  columns: texts.columns,
  importText: texts.importThem,
  formats: () => ({ vehicle: vehicleName }),
  answerText: ({ parameter }, value) => (parameter === 'otherVehicle' ? vehicleName(value) : undefined),
  reload: () => host.reload(),
  settings: draft =>
    host.fleets.length
      ? chooser({
          label: texts.fleet,
          options: [['', texts.noFleet], ...host.fleets],
          value: draft.choices.fleetId,
          choose: fleetId => draft.choose({ fleetId }),
        })
      : nothing,
  links: (/** @type {CourierImport} */ { couriers }) =>
    new Links(
      'courier',
      couriers.map(({ courierId, name, phone = '', outcome }) => ({
        party: `courier:${courierId}`,
        name,
        detail: phone,
        isNew: outcome === 'added',
      })),
      [texts.name, texts.phone],
    ),
});

/**
 * The button and its dialog.
 * @param {typeof host} page an operator chooses among `fleets`, and a fleet passes its `fleetId`
 */
export function courierImport(page) {
  host = page;
  return html`${fileButton(texts.importList, file => list.open(file))}${list.view()}`;
}
