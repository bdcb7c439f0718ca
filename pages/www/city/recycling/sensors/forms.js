/// Creating, editing and removing a sensor network, and showing its secret.
import { go } from '../../../shared/address.js';
import { insist } from '../../../shared/api.js';
import { toCopy } from '../../../shared/copy.js';
import { askFor } from '../../../shared/deed.js';
import { html } from '../../../shared/draw.js';
import { Sentence, say } from '../../../shared/words.js';
import { KINDS } from '../../kinds.js';
import { linkTo } from '../parts.js';
import { reload } from '../sources.js';
import { words as recycling } from '../words.js';
import { networkOf, networks } from './sources.js';
import { words } from './words.js';

/** @typedef {import('../../../types.js').SensorNetwork} Network */

const POINTERS = /** @type {(keyof typeof words.pointers)[]} */ (Object.keys(words.pointers));
const DEFAULT_STALE_MINUTES = 180;

/** What to enter in the network server, apart from the secret. @param {string} networkId */
export const httpSettings = networkId => html`${toCopy(words.url, `${location.origin}/v1/sensor-networks/${networkId}/uplinks`)}
  ${toCopy(words.header, 'X-Sensor-Secret')}`;

/** @param {{networkId: string, secret: string}} issued */
const showSecret = ({ networkId, secret }) => askFor({
  title: words.enterInServer, button: recycling.credentialsSaved, run: async () => {},
  text: () => html`<p>${words.shownOnce}</p>${httpSettings(networkId)}${toCopy(words.secret, secret)}`,
});

/** @param {Network} [network] @returns {import('../../../shared/deed.js').Field[]} */
const commonFields = network => [
  { name: 'name', label: say.name, value: network?.name, max: 80 },
  { name: 'stale', label: words.staleAfter, hint: words.staleHint, kind: 'number', min: 5, max: 10_080, value: network?.staleAfterMinutes ?? DEFAULT_STALE_MINUTES },
];

export const createForm = () => askFor({
  title: words.addNetwork, button: say.save,
  fields: [{ name: 'preset', label: words.preset, kind: 'choice', options: Object.entries(words.presets) }, ...commonFields()],
  run: async ({ name, preset, stale }) => {
    const issued = await insist('POST', '/v1/sensor-networks', { name, preset, staleAfterMinutes: Number(stale) });
    networks().look();
    go(linkTo('sensors', issued.networkId));
    showSecret(issued);
  },
});

/** @param {Network} network @param {string} match */
export const editForm = (network, match) => askFor({
  title: recycling.actionOn(recycling.edit, network.name), text: () => html`<p>${words.aboutPointers}</p>`, button: say.save, done: say.saved,
  fields: [...commonFields(network), ...POINTERS.map(name => ({ name, label: words.pointers[name], value: network.mapping[name], max: 200, isOptional: true }))],
  run: async answers => {
    const given = POINTERS.filter(name => answers[name]);
    if (given.some(name => !answers[name].startsWith('/'))) throw new Sentence(words.pointerWrong);
    const mapping = Object.fromEntries(given.map(name => [name, answers[name]]));
    await insist('PUT', `/v1/sensor-networks/${network.networkId}`, { name: answers.name, preset: network.preset, staleAfterMinutes: Number(answers.stale), mapping }, { match });
    await reload(networks(), networkOf(network.networkId));
  },
});

/** @param {Network} network */
export const rotateForm = ({ networkId, name }) => askFor({
  title: recycling.actionOn(words.rotate, name), text: () => html`<p>${words.aboutRotating}</p>`, button: words.rotate, isHot: true,
  run: async () => showSecret(await insist('POST', `/v1/sensor-networks/${networkId}/rotate-secret`)),
});

/** @param {Network} network */
export const removeForm = ({ networkId, name, sensorCount }) => askFor({
  title: recycling.actionOn(words.remove, name), text: () => html`<p>${words.aboutRemoving(sensorCount)}</p>`, button: words.remove, isHot: true, done: words.removed,
  run: async () => {
    await insist('DELETE', `/v1/sensor-networks/${networkId}`);
    await reload(networks(), KINDS.points.list());
    go(linkTo('sensors'));
  },
});
