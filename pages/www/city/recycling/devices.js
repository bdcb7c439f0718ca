/// The devices in the bins of recycling points, and their credentials.
import { requestJson, requestWithRetry, newIdempotencyKey } from '../../shared/api.js';
import { viewLink, urlState } from '../../shared/url-state.js';
import { copyableText } from '../../shared/copy.js';
import { openFormDialog } from '../../shared/forms.js';
import { polledByKey } from '../../shared/polling.js';
import { html, icon, nothing } from '../../shared/render.js';
import { binName } from '../../shared/materials.js';
import { nameOf } from '../../shared/names.js';
import { formatTime, localDate, formatDay } from '../../shared/i18n.js';
import { cursorPager, cursorQuery, dataTable, noValue } from '../../shared/table/table.js';
import { loadingOrError } from '../parts.js';
import { editedPoints, listedPoints } from '../points.js';
import { devicesOf, disableClients, isIn } from './bin-devices.js';
import { actionsColumn, confirmRetire, detailHeading, introduction, linkTo, nameColumn, rowButton } from './parts.js';
import { binChoice, connectSensor } from './sensors/connect.js';
import { texts as sensorsTexts } from './sensors/texts.js';
import { reload } from './sources.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').RecyclingPoint} Point */
/** @typedef {Point['streams'][number]} Bin */
/** @typedef {import('../../types.js').RecyclingDevice} Device */

/** @type {(pointId: string) => import('../../shared/polling.js').Polled<Point>} */
const pointOf = polledByKey(pointId => requestJson('GET', `/v1/recycling-points/${encodeURIComponent(pointId)}`), 60);

/** @param {Record<string, string>} credentials */
const showCredentials = credentials =>
  openFormDialog({
    title: texts.credentials,
    button: texts.credentialsSaved,
    run: async () => {},
    text: () =>
      html`<p>${texts.shownOnce}</p>
        ${copyableText(texts.forTheInstaller, JSON.stringify(credentials, null, 2))}`,
  });

/**
 * @param {Point} point
 * @param {Bin} bin
 * @param {Device} [old] the device to replace
 */
function registerForm(point, bin, old) {
  const { pointId, name } = point;
  // If a step fails, pressing the button again resumes with the same device and client.
  const [deviceKey, clientKey] = [newIdempotencyKey(), newIdempotencyKey()];
  const action = old ? texts.replaceDevice : texts.registerDevice;
  openFormDialog({
    title: texts.actionOn(action, binName(point, bin)),
    button: action,
    isDestructive: Boolean(old),
    text: () => html`<p>${old ? texts.aboutReplacing : texts.aboutRegistering}</p>`,
    run: async () => {
      const { deviceId } = await requestWithRetry(
        'POST',
        `/v1/recycling-points/${pointId}/devices?replace=${Boolean(old)}`,
        { material: bin.material, binId: bin.binId },
        { key: deviceKey },
      );
      reload(devicesOf(pointId), editedPoints);
      if (old) await disableClients(old);
      const client = {
        name: texts.actionOn(name, binName(point, bin)),
        roles: ['device'],
        parties: [`device:${deviceId}`],
      };
      const { clientId, clientSecret } = await requestWithRetry('POST', '/v1/clients', client, { key: clientKey });
      const { key } = await requestJson('GET', `/v1/devices/${deviceId}/signing-key`);
      showCredentials({ url: location.origin, deviceId, clientId, clientSecret, signingKey: key });
    },
  });
}

/**
 * @param {Device} device
 * @param {string} name that of its bin
 */
const retire = (device, name) =>
  confirmRetire(name, device.sensor ? sensorsTexts.aboutRetiring : texts.retireDevice, async () => {
    await requestWithRetry('POST', `/v1/devices/${device.deviceId}/retire`);
    await disableClients(device);
    await reload(devicesOf(device.pointId), editedPoints);
  });

/** @typedef {{bin: Bin, device?: Device}} BinRow */

/** @param {BinRow} row */
function deviceCell({ bin, device }) {
  if (!device) return html`<span class="soft">${texts.noDevice}</span>`;
  const { sensor, deviceId } = device;
  if (sensor) return html`<a href=${linkTo('sensors', sensor.networkId)}>${sensorsTexts.sensor(sensor.externalId)}</a>`;
  return html`${deviceId}${bin.hasDevice && !bin.opensByCode ? html`<small><a href=${linkTo('prices')}>${texts.needsPrice}</a></small>` : nothing}`;
}

/** @param {BinRow} row */
function reportCell({ bin, device }) {
  if (!device) return noValue;
  const reportedAt = Date.parse(bin.lastReportedAt ?? '');
  return html`${
    reportedAt >= Date.parse(device.registeredAt)
      ? `${formatDay(localDate(reportedAt))} ${formatTime(reportedAt)}`
      : texts.noReport
  }${bin.fillPercent === undefined ? nothing : html`<small>${sensorsTexts.fillLevel(Math.round(bin.fillPercent))}</small>`}`;
}

/**
 * @param {Point} point
 * @param {BinRow} row
 */
function binButtons(point, { bin, device }) {
  const name = binName(point, bin);
  const sensor = device?.sensor;
  return [
    sensor
      ? nothing
      : rowButton(device ? texts.replaceDevice : texts.registerDevice, name, () => registerForm(point, bin, device)),
    rowButton(sensor ? sensorsTexts.editSensor : sensorsTexts.connectSensor, name, () =>
      connectSensor(sensor, binChoice(point, bin)),
    ),
    device ? rowButton(texts.retire, name, () => retire(device, name)) : nothing,
  ];
}

/** @param {Point} point */
function pointDetails(point) {
  const source = devicesOf(point.pointId);
  const devices = source.value;
  return html`${detailHeading('devices', nameOf(point))}
  ${dataTable({
    label: texts.sections.devices,
    source,
    rows: devices && point.bins.map(bin => ({ bin, device: devices.find(each => isIn(each, bin)) })),
    key: row => binName(point, row.bin),
    isPlain: true,
    columns: [
      { label: texts.material, cell: row => html`<b>${binName(point, row.bin)}</b>` },
      { label: texts.device, cell: deviceCell },
      { label: texts.latestReport, cell: reportCell },
      actionsColumn(row => binButtons(point, row)),
    ],
  })}`;
}

/** @param {Point} point */
const countDevices = point => point.bins.filter(bin => bin.hasDevice).length;

export function devicesSection() {
  const { id } = urlState();
  if (id) {
    const { value } = pointOf(id);
    return value ? pointDetails(value) : loadingOrError(pointOf(id));
  }
  const source = listedPoints(cursorQuery());
  return html`${introduction(
    texts.aboutDevices,
    html`<a class="button" href=${viewLink({ view: 'points', id: 'new' }, {})}>${icon('plus')}${texts.steps.point}</a>`,
  )}
  ${dataTable({
    label: texts.sections.devices,
    source,
    rows: source.value?.items,
    pager: cursorPager(source.value),
    key: point => point.pointId,
    href: point => linkTo('devices', point.pointId),
    sort: 'name',
    search: { label: texts.findPoint },
    empty: { icon: 'again', text: texts.noPoints },
    columns: [
      nameColumn(),
      { label: texts.bins, isNumber: true, cell: point => point.bins.length },
      { label: texts.withDevice, isNumber: true, cell: countDevices },
    ],
  })}`;
}
