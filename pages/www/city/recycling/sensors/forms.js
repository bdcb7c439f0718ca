/// Creating, editing and removing a sensor network, and showing its secret.
import { navigate } from '../../../shared/url-state.js';
import { requestWithRetry } from '../../../shared/api.js';
import { copyableText } from '../../../shared/copy.js';
import { openFormDialog } from '../../../shared/forms.js';
import { html } from '../../../shared/render.js';
import { UserError, commonTexts } from '../../../shared/i18n.js';
import { editedPoints } from '../../points.js';
import { linkTo } from '../parts.js';
import { reload } from '../sources.js';
import { texts as recyclingTexts } from '../texts.js';
import { networkOf, networks } from './sources.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').SensorNetwork} Network */

const POINTERS = /** @type {(keyof typeof texts.pointers)[]} */ (Object.keys(texts.pointers));
const DEFAULT_STALE_MINUTES = 180;

/**
 * What to enter in the network server, apart from the secret.
 * @param {string} networkId
 */
export const httpSettings = networkId =>
  html`${copyableText(texts.url, `${location.origin}/v1/sensor-networks/${networkId}/uplinks`)}
  ${copyableText(texts.header, 'X-Sensor-Secret')}`;

/** @param {{networkId: string, secret: string}} issued */
const showSecret = ({ networkId, secret }) =>
  openFormDialog({
    title: texts.enterInServer,
    button: recyclingTexts.credentialsSaved,
    run: async () => {},
    text: () =>
      html`<p>${texts.shownOnce}</p>
        ${httpSettings(networkId)}${copyableText(texts.secret, secret)}`,
  });

/**
 * @param {Network} [network]
 * @returns {import('../../../shared/forms.js').Field[]}
 */
const commonFields = network => [
  { name: 'name', label: commonTexts.name, value: network?.name, max: 80 },
  {
    name: 'stale',
    label: texts.staleAfter,
    hint: texts.staleHint,
    kind: 'number',
    min: 5,
    max: 10_080,
    value: network?.staleAfterMinutes ?? DEFAULT_STALE_MINUTES,
  },
];

export const createForm = () =>
  openFormDialog({
    title: texts.addNetwork,
    button: commonTexts.save,
    fields: [
      { name: 'preset', label: texts.preset, kind: 'choice', options: Object.entries(texts.presets) },
      ...commonFields(),
    ],
    run: async ({ name, preset, stale }) => {
      const issued = await requestWithRetry('POST', '/v1/sensor-networks', {
        name,
        preset,
        staleAfterMinutes: Number(stale),
      });
      networks().reload();
      navigate(linkTo('sensors', issued.networkId));
      showSecret(issued);
    },
  });

/**
 * @param {Network} network
 * @param {string} match
 */
export const editForm = (network, match) =>
  openFormDialog({
    title: recyclingTexts.actionOn(recyclingTexts.edit, network.name),
    text: () => html`<p>${texts.aboutPointers}</p>`,
    button: commonTexts.save,
    successText: commonTexts.saved,
    fields: [
      ...commonFields(network),
      ...POINTERS.map(name => ({
        name,
        label: texts.pointers[name],
        value: network.mapping[name],
        max: 200,
        isOptional: true,
      })),
    ],
    run: async answers => {
      const given = POINTERS.filter(name => answers[name]);
      if (given.some(name => !answers[name].startsWith('/'))) throw new UserError(texts.pointerWrong);
      const mapping = Object.fromEntries(given.map(name => [name, answers[name]]));
      await requestWithRetry(
        'PUT',
        `/v1/sensor-networks/${network.networkId}`,
        { name: answers.name, preset: network.preset, staleAfterMinutes: Number(answers.stale), mapping },
        { match },
      );
      await reload(networks(), networkOf(network.networkId));
    },
  });

/** @param {Network} network */
export const rotateForm = ({ networkId, name }) =>
  openFormDialog({
    title: recyclingTexts.actionOn(texts.rotate, name),
    text: () => html`<p>${texts.aboutRotating}</p>`,
    button: texts.rotate,
    isDestructive: true,
    run: async () => showSecret(await requestWithRetry('POST', `/v1/sensor-networks/${networkId}/rotate-secret`)),
  });

/** @param {Network} network */
export const removeForm = ({ networkId, name, sensorCount }) =>
  openFormDialog({
    title: recyclingTexts.actionOn(texts.remove, name),
    text: () => html`<p>${texts.aboutRemoving(sensorCount)}</p>`,
    button: texts.remove,
    isDestructive: true,
    successText: texts.removed,
    run: async () => {
      await requestWithRetry('DELETE', `/v1/sensor-networks/${networkId}`);
      await reload(networks(), editedPoints);
      navigate(linkTo('sensors'));
    },
  });
