/// The form that connects a sensor to a bin. It opens from a bin, or from a device that has reported.
import { navigate } from '../../../shared/url-state.js';
import { requestJson, requestWithRetry, newIdempotencyKey } from '../../../shared/api.js';
import { openFormDialog, runAction } from '../../../shared/forms.js';
import { binName } from '../../../shared/materials.js';
import { nameOf } from '../../../shared/names.js';
import { html } from '../../../shared/render.js';
import { UserError } from '../../../shared/i18n.js';
import { editedPoints, pointChoice } from '../../points.js';
import { devicesOf, disableClients, isIn } from '../bin-devices.js';
import { linkTo } from '../parts.js';
import { reload } from '../sources.js';
import { texts as recyclingTexts } from '../texts.js';
import { networkOf, networks } from './sources.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').RecyclingPoint} Point */
/** @typedef {import('../../../types.js').SensorNetwork} Network */
/** @typedef {[key: string, label: string]} Choice */

const EXTERNAL_ID = /^[\w:-]{1,64}$/;
const LONGEST_DISTANCE = 20_000;

/**
 * @param {Point} point
 * @param {Point['streams'][number]} bin
 * @returns {Choice}
 */
export const binChoice = (point, bin) => [
  [point.pointId, bin.material, bin.binId].join(' '),
  recyclingTexts.actionOn(nameOf(point), binName(point, bin)),
];

/** @param {string | undefined} text */
const millimetres = text => (text ? Number(text) : undefined);

/**
 * @param {Network[]} choices
 * @param {Pick<Awaited<ReturnType<typeof pointChoice>>, 'options' | 'find'>} bins
 * @param {Partial<NonNullable<import('../../../types.js').RecyclingDevice['sensor']>>} initial
 */
function connectForm(choices, bins, initial) {
  const key = newIdempotencyKey();
  // Among several bins none is preselected, so that a sensor cannot land in the first one by mistake.
  if (bins.find || bins.options.length > 1) bins.options.unshift(['', '']);
  openFormDialog({
    title: texts.connectSensor,
    text: () => html`<p>${texts.aboutConnecting}</p>`,
    button: texts.connect,
    successText: texts.connected,
    fields: [
      { name: 'bin', label: texts.bin, kind: 'choice', options: bins.options, find: bins.find },
      {
        name: 'networkId',
        label: texts.network,
        kind: 'choice',
        value: initial.networkId,
        options: choices.map(each => [each.networkId, each.name]),
      },
      { name: 'externalId', label: texts.externalId, hint: texts.externalIdHint, value: initial.externalId, max: 64 },
      {
        name: 'empty',
        label: texts.emptyDistance,
        hint: texts.emptyHint,
        kind: 'number',
        min: 1,
        max: LONGEST_DISTANCE,
        value: initial.emptyMillimetres,
        isOptional: true,
      },
      {
        name: 'full',
        label: texts.fullDistance,
        kind: 'number',
        min: 0,
        max: LONGEST_DISTANCE,
        value: initial.fullMillimetres,
        isOptional: true,
      },
    ],
    run: async ({ bin, networkId, externalId, empty, full }) => {
      if (!EXTERNAL_ID.test(externalId)) throw new UserError(texts.externalIdWrong);
      if (!empty && !choices.find(each => each.networkId === networkId)?.mapping.fillPercent)
        throw new UserError(texts.distancesNeeded);
      const [pointId, material, binId] = bin.split(' ');
      const target = { material, binId: binId || undefined };
      /** @type {import('../../../types.js').RecyclingDevice[]} */
      const before = (await requestJson('GET', `/v1/recycling-points/${pointId}/devices`)).items;
      const sensor = {
        networkId,
        externalId,
        emptyMillimetres: millimetres(empty),
        fullMillimetres: millimetres(full),
      };
      const path = `/v1/recycling-points/${pointId}/devices?replace=true`;
      await requestWithRetry('POST', path, { ...target, sensor }, { key });
      const replaced = before.find(device => isIn(device, target) && !device.sensor);
      if (replaced) await disableClients(replaced);
      await reload(devicesOf(pointId), editedPoints, networks(), networkOf(networkId));
    },
  });
}

/**
 * Opens a dialog that names a missing prerequisite and links to the section where it is set up.
 * @param {string} text
 * @param {'sensors' | 'devices'} section
 */
const missing = (text, section) =>
  openFormDialog({
    title: texts.connectSensor,
    text: () => html`<p>${text}</p>`,
    button: recyclingTexts.sections[section],
    run: async () => navigate(linkTo(section)),
  });

/** @param {Point} point */
const freeBins = point => point.bins.filter(bin => !bin.hasDevice).map(bin => binChoice(point, bin));

/**
 * @param {Parameters<typeof connectForm>[2]} [initial]
 * @param {Choice} [bin] default: the user chooses among the bins without a device
 */
export const connectSensor = (initial = {}, bin = undefined) =>
  runAction('read', async () => {
    const choices = (await requestJson('GET', '/v1/sensor-networks')).items;
    const bins = bin ? { options: [bin], find: undefined } : await pointChoice(freeBins);
    if (!choices.length) missing(texts.networkFirst, 'sensors');
    else if (!bins.options.length && !bins.find) missing(texts.binFirst, 'devices');
    else connectForm(choices, bins, initial);
  });
