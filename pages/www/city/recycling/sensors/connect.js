/// The form that connects a sensor to a bin. It opens from a bin, or from a device that has reported.
import { go } from '../../../shared/address.js';
import { ask, insist, newKey } from '../../../shared/api.js';
import { askFor, once } from '../../../shared/deed.js';
import { html } from '../../../shared/draw.js';
import { Sentence } from '../../../shared/words.js';
import { KINDS } from '../../kinds.js';
import { devicesOf, disableClients } from '../bin-devices.js';
import { linkTo } from '../parts.js';
import { reload } from '../sources.js';
import { words as recycling } from '../words.js';
import { networkOf, networks } from './sources.js';
import { words } from './words.js';

/** @typedef {import('../../../types.js').RecyclingPoint} Point */
/** @typedef {import('../../../types.js').SensorNetwork} Network */
/** @typedef {[key: string, label: string]} Choice */

const EXTERNAL_ID = /^[\w:-]{1,64}$/;
const LONGEST_DISTANCE = 20_000;

/** @param {Point} point @param {Point['streams'][number]} bin @returns {Choice} */
export const binChoice = (point, bin) => [`${point.pointId} ${bin.material}`, recycling.actionOn(point.name, recycling.materials[bin.material])];

/** @param {string | undefined} text */
const millimetres = text => (text ? Number(text) : undefined);

/**
 * @param {Network[]} choices
 * @param {Choice[]} bins
 * @param {Partial<NonNullable<import('../../../types.js').RecyclingDevice['sensor']>>} known
 */
function connectForm(choices, bins, known) {
  const key = newKey();
  askFor({
    title: words.connectSensor, text: () => html`<p>${words.aboutConnecting}</p>`, button: words.connect, done: words.connected,
    fields: [
      { name: 'bin', label: words.bin, kind: 'choice', options: bins },
      { name: 'networkId', label: words.network, kind: 'choice', value: known.networkId, options: choices.map(each => [each.networkId, each.name]) },
      { name: 'externalId', label: words.externalId, hint: words.externalIdHint, value: known.externalId, max: 64 },
      { name: 'empty', label: words.emptyDistance, hint: words.emptyHint, kind: 'number', min: 1, max: LONGEST_DISTANCE, value: known.emptyMillimetres, isOptional: true },
      { name: 'full', label: words.fullDistance, kind: 'number', min: 0, max: LONGEST_DISTANCE, value: known.fullMillimetres, isOptional: true },
    ],
    run: async ({ bin, networkId, externalId, empty, full }) => {
      if (!EXTERNAL_ID.test(externalId)) throw new Sentence(words.externalIdWrong);
      if (!empty && !choices.find(each => each.networkId === networkId)?.mapping.fillPercent) throw new Sentence(words.distancesNeeded);
      const [pointId, material] = bin.split(' ');
      /** @type {import('../../../types.js').RecyclingDevice[]} */
      const before = (await ask('GET', `/v1/recycling-points/${pointId}/devices`)).items;
      const sensor = { networkId, externalId, emptyMillimetres: millimetres(empty), fullMillimetres: millimetres(full) };
      await insist('POST', `/v1/recycling-points/${pointId}/devices`, { material, sensor }, { key });
      const replaced = before.find(device => device.material === material && !device.sensor);
      if (replaced) await disableClients(replaced);
      await reload(devicesOf(pointId), KINDS.points.list(), networks(), networkOf(networkId));
    },
  });
}

/** Explains what to set up first. @param {string} text @param {'sensors' | 'devices'} section */
const missing = (text, section) => askFor({
  title: words.connectSensor, text: () => html`<p>${text}</p>`, button: recycling.sections[section], run: async () => go(linkTo(section)),
});

/** @param {Choice[]} bins @param {Parameters<typeof connectForm>[2]} [known] */
export const connectSensor = (bins, known = {}) => once('read', async () => {
  const choices = (await ask('GET', '/v1/sensor-networks')).items;
  if (!choices.length) missing(words.networkFirst, 'sensors');
  else if (!bins.length) missing(words.binFirst, 'devices');
  else connectForm(choices, bins, known);
});
