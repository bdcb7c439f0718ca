/// The devices in the bins of recycling points, and their credentials.
import { ask, insist, newKey } from '../../shared/api.js';
import { link, view } from '../../shared/address.js';
import { toCopy } from '../../shared/copy.js';
import { askFor } from '../../shared/deed.js';
import { html, icon, nothing } from '../../shared/draw.js';
import { clock, date, longDay } from '../../shared/words.js';
import { searchPart } from '../book.js';
import { KINDS } from '../kinds.js';
import { waiting } from '../parts.js';
import { devicesOf, disableClients } from './bin-devices.js';
import { confirmRetire, detailHeading, heading, linkTo, list, rowButton } from './parts.js';
import { binChoice, connectSensor } from './sensors/connect.js';
import { words as sensorWords } from './sensors/words.js';
import { reload } from './sources.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').RecyclingPoint} Point */
/** @typedef {Point['streams'][number]} Bin */
/** @typedef {import('../../types.js').RecyclingDevice} Device */

const MOST_ROWS = 100;

const points = KINDS.points.list;

/** @param {Record<string, string>} credentials */
const showCredentials = credentials => askFor({
  title: words.credentials, button: words.credentialsSaved, run: async () => {},
  text: () => html`<p>${words.shownOnce}</p>${toCopy(words.forTheInstaller, JSON.stringify(credentials, null, 2))}`,
});

/** @param {Point} point @param {Bin} bin @param {Device} [old] the device to replace */
function registerForm({ pointId, name }, { material }, old) {
  // If a step fails, pressing the button again resumes with the same device and client.
  const [deviceKey, clientKey] = [newKey(), newKey()];
  const action = old ? words.replaceDevice : words.registerDevice;
  askFor({
    title: words.actionOn(action, words.materials[material]), button: action, isHot: Boolean(old),
    text: () => html`<p>${old ? words.aboutReplacing : words.aboutRegistering}</p>`,
    run: async () => {
      const { deviceId } = await insist('POST', `/v1/recycling-points/${pointId}/devices`, { material }, { key: deviceKey });
      reload(devicesOf(pointId), points());
      if (old) await disableClients(old);
      const client = { name: words.actionOn(name, words.materials[material]), roles: ['device'], parties: [`device:${deviceId}`] };
      const { clientId, clientSecret } = await insist('POST', '/v1/clients', client, { key: clientKey });
      const { key } = await ask('GET', `/v1/devices/${deviceId}/signing-key`);
      showCredentials({ url: location.origin, deviceId, clientId, clientSecret, signingKey: key });
    },
  });
}

/** @param {Device} device */
const retire = device => confirmRetire(words.materials[device.material], device.sensor ? sensorWords.aboutRetiring : words.retireDevice, async () => {
  await insist('POST', `/v1/devices/${device.deviceId}/retire`);
  await disableClients(device);
  await reload(devicesOf(device.pointId), points());
});

/** @param {Point} point @param {Bin} bin @param {Device} [device] */
function binRow(point, bin, device) {
  const name = words.materials[bin.material];
  const sensor = device?.sensor;
  const sensorButton = rowButton(sensor ? sensorWords.editSensor : sensorWords.connectSensor, name, () => connectSensor([binChoice(point, bin)], sensor));
  if (!device) {
    return html`<li><b class="grow">${name}<small>${words.noDevice}</small></b>
      <span class="row wrap">${rowButton(words.registerDevice, name, () => registerForm(point, bin))}${sensorButton}</span></li>`;
  }
  const reportedAt = Date.parse(bin.lastReportedAt ?? '');
  return html`<li><b class="grow">${name}<small>${sensor ? html`<a href=${linkTo('sensors', sensor.networkId)}>${sensorWords.sensor(sensor.externalId)}</a>` : device.deviceId}</small>
      <small>${reportedAt >= Date.parse(device.registeredAt) ? words.lastReport(`${longDay(date(reportedAt))} ${clock(reportedAt)}`) : words.noReport}</small>
      ${bin.fillPercent === undefined ? nothing : html`<small>${sensorWords.fillLevel(Math.round(bin.fillPercent))}</small>`}
      ${bin.hasDevice && !bin.opensByCode && !sensor ? html`<small><a href=${linkTo('prices')}>${words.needsPrice}</a></small>` : nothing}</b>
    <span class="row wrap">${sensor ? nothing : rowButton(words.replaceDevice, name, () => registerForm(point, bin, device))}${sensorButton}${rowButton(words.retire, name, () => retire(device))}</span></li>`;
}

/** @param {Point} point */
function pointDetails(point) {
  const source = devicesOf(point.pointId);
  return html`${detailHeading('devices', point.name)}
    ${source.value ? html`<ul class="card list plans">${point.streams.map(bin => binRow(point, bin, source.value?.find(device => device.material === bin.material)))}</ul>` : waiting(source)}`;
}

/** @param {Point} point */
const pointRow = ({ pointId, name, streams }) => html`<li>${icon('again')}<span class="grow"><a href=${linkTo('devices', pointId)}>${name}</a>
  <small>${words.binsWithDevice(streams.filter(bin => bin.hasDevice).length, streams.length)}</small></span></li>`;

export function devicesSection() {
  const { id, search = '' } = view();
  const source = points();
  const opened = source.value?.find(point => point.pointId === id);
  if (opened) return pointDetails(opened);
  const found = source.value?.filter(point => point.name.toLowerCase().includes(search.toLowerCase()));
  return html`${heading(words.sections.devices, words.aboutDevices, html`${source.value?.length ? searchPart(words.findPoint) : nothing}
      <a class="button" href=${link({ view: 'book', kind: 'points', id: 'new' }, {})}>${icon('plus')}${words.steps.point}</a>`)}
    ${list({ ...source, value: found?.slice(0, MOST_ROWS) ?? null }, words.noPoints, pointRow)}
    ${found && found.length > MOST_ROWS ? html`<p class="soft">${words.onlyFirst(MOST_ROWS)}</p>` : nothing}`;
}
