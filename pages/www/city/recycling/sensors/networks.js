/// Sensor networks: the list, and one network with its connection settings, last message and unknown devices.
import { urlState } from '../../../shared/url-state.js';
import { sendRequest } from '../../../shared/api.js';
import { copyableText } from '../../../shared/copy.js';
import { html, icon, nothing } from '../../../shared/render.js';
import { formatTime, localDate, formatLongDay } from '../../../shared/i18n.js';
import { dataTable } from '../../../shared/table/table.js';

import { loadingOrError } from '../../parts.js';
import { addButton, detailHeading, editLatest, introduction, linkTo, nameColumn, rowButton } from '../parts.js';
import { texts as recyclingTexts } from '../texts.js';
import { connectSensor } from './connect.js';
import { createForm, editForm, httpSettings, removeForm, rotateForm } from './forms.js';
import { networkOf, networks } from './sources.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').SensorNetwork} Network */

/** @param {string} time */
const when = time => `${formatLongDay(localDate(Date.parse(time)))} ${formatTime(Date.parse(time))}`;

/**
 * Pretty-prints a JSON message. A truncated or non-JSON message is returned unchanged.
 * @param {string} body
 */
function indented(body) {
  try {
    return JSON.stringify(JSON.parse(body), null, 2);
  } catch {
    return body;
  }
}

/** @param {Network} network */
function lastMessageCard({ lastMessage }) {
  /** @type {Record<string, string>} */
  const outcomes = texts.outcomes;
  return html`<section class="card stack" aria-label=${texts.lastMessage}>
    <h2>${texts.lastMessage}<small>${lastMessage ? when(lastMessage.receivedAt) : texts.noMessage}</small></h2>
    ${
      lastMessage
        ? html`<p class="note">
              ${icon(['stored', 'repeated'].includes(lastMessage.outcome) ? 'check' : 'warn')}
              <span>${outcomes[lastMessage.outcome] ?? texts.rejected(lastMessage.outcome)}</span>
            </p>
            <details>
              <summary>${texts.showMessage}</summary>
              <pre tabindex="0">${indented(lastMessage.body)}</pre>
            </details>`
        : nothing
    }
  </section>`;
}

/** @param {Network} network */
function unknownDevicesCard({ networkId, unknownDevices = [] }) {
  if (!unknownDevices.length) return nothing;
  return html`<section class="card" aria-label=${texts.unknownDevices}>
    <h2>${texts.unknownDevices}<small>${texts.aboutUnknown}</small></h2>
    <ul class="list plans">
      ${unknownDevices.map(
        ({ externalId, messageCount, lastMessageAt, distanceMillimetres }) =>
          html`<li>
            <b class="grow"
              >${externalId}<small>${texts.reported(messageCount, when(lastMessageAt))}</small> ${
                distanceMillimetres === undefined
                  ? nothing
                  : html`<small>${texts.measured(distanceMillimetres)}</small>`
              }</b
            >
            ${rowButton(texts.connect, externalId, () => connectSensor({ networkId, externalId }))}
          </li>`,
      )}
    </ul>
  </section>`;
}

/** @param {Network} network */
const connectionCards = ({ networkId, preset, mqttUrl }) =>
  html` <section class="card stack" aria-label="HTTP">
      <h2>HTTP<small>${texts.steps[preset]}</small></h2>
      ${httpSettings(networkId)}
      <p class="soft">${texts.secretHint}</p>
    </section>
    <section class="card stack" aria-label="MQTT">
      <h2>MQTT<small>${mqttUrl ? texts.aboutMqtt : texts.mqttOff}</small></h2>
      ${
        mqttUrl
          ? [
              copyableText(texts.broker, mqttUrl),
              copyableText(texts.userName, networkId),
              copyableText(texts.topic, `sensors/${networkId}/DEVICE`),
            ]
          : nothing
      }
    </section>`;

/** @param {Network} network */
const summary = ({ preset, sensorCount }) => `${texts.presets[preset]} · ${texts.sensorCount(sensorCount)}`;

/** @param {Network} network */
const details = network =>
  html`${detailHeading('sensors', network.name, summary(network))}
    <div class="row wrap">
      <button
        @click=${() => editLatest(() => sendRequest('GET', `/v1/sensor-networks/${network.networkId}`), editForm)}
      >
        ${recyclingTexts.edit}
      </button>
      <button @click=${() => rotateForm(network)}>${texts.rotate}</button>
      <button @click=${() => removeForm(network)}>${texts.remove}</button>
    </div>
    ${lastMessageCard(network)}${unknownDevicesCard(network)}${connectionCards(network)}`;

const networksTable = () =>
  dataTable({
    label: recyclingTexts.sections.sensors,
    source: networks(),
    rows: networks().value,
    key: network => network.networkId,
    href: network => linkTo('sensors', network.networkId),
    sort: 'name',
    empty: { icon: 'send', text: texts.noNetworks },
    columns: [
      nameColumn(),
      { label: texts.preset, cell: network => texts.presets[network.preset] },
      {
        label: texts.lastMessage,
        cell: ({ lastMessage }) => (lastMessage ? when(lastMessage.receivedAt) : texts.noMessage),
      },
      {
        name: 'sensors',
        label: texts.sensors,
        isNumber: true,
        sortBy: network => network.sensorCount,
        cell: network => network.sensorCount,
      },
    ],
  });

export function sensorsSection() {
  const { id } = urlState();
  if (id) {
    const source = networkOf(encodeURIComponent(id));
    return source.value ? details(source.value) : loadingOrError(source);
  }
  return html`${introduction(texts.aboutNetworks, addButton(texts.addNetwork, createForm))} ${networksTable()}`;
}
