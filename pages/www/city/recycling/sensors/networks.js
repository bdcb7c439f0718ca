/// Sensor networks: the list, and one network with its connection settings, last message and unknown devices.
import { view } from '../../../shared/address.js';
import { send } from '../../../shared/api.js';
import { toCopy } from '../../../shared/copy.js';
import { html, icon, nothing } from '../../../shared/draw.js';
import { clock, date, longDay } from '../../../shared/words.js';
import { KINDS } from '../../kinds.js';
import { waiting } from '../../parts.js';
import { addButton, detailHeading, editLatest, heading, linkTo, list, rowButton } from '../parts.js';
import { words as recycling } from '../words.js';
import { binChoice, connectSensor } from './connect.js';
import { createForm, editForm, httpSettings, removeForm, rotateForm } from './forms.js';
import { networkOf, networks } from './sources.js';
import { words } from './words.js';

/** @typedef {import('../../../types.js').SensorNetwork} Network */

/** @param {string} time */
const when = time => `${longDay(date(Date.parse(time)))} ${clock(Date.parse(time))}`;

/** A message that was cut or is not JSON is shown as it came. @param {string} body */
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
  const outcomes = words.outcomes;
  return html`<section class="card stack" aria-label=${words.lastMessage}>
    <h2>${words.lastMessage}<small>${lastMessage ? when(lastMessage.receivedAt) : words.noMessage}</small></h2>
    ${lastMessage ? html`<p class="note">${icon(['stored', 'repeated'].includes(lastMessage.outcome) ? 'check' : 'warn')}
        <span>${outcomes[lastMessage.outcome] ?? words.rejected(lastMessage.outcome)}</span></p>
      <details><summary>${words.showMessage}</summary><pre tabindex="0">${indented(lastMessage.body)}</pre></details>` : nothing}</section>`;
}

/** @param {Network} network */
function unknownDevicesCard({ networkId, unknownDevices = [] }) {
  if (!unknownDevices.length) return nothing;
  /** @type {import('../../../types.js').RecyclingPoint[] | null} */
  const points = KINDS.points.list().value;
  const freeBins = () => (points ?? []).flatMap(point => point.streams.filter(bin => !bin.hasDevice).map(bin => binChoice(point, bin)));
  return html`<section class="card" aria-label=${words.unknownDevices}><h2>${words.unknownDevices}<small>${words.aboutUnknown}</small></h2>
    <ul class="list plans">${unknownDevices.map(({ externalId, messageCount, lastMessageAt, distanceMillimetres }) => html`<li>
      <b class="grow">${externalId}<small>${words.reported(messageCount, when(lastMessageAt))}</small>
        ${distanceMillimetres === undefined ? nothing : html`<small>${words.measured(distanceMillimetres)}</small>`}</b>
      ${points ? rowButton(words.connect, externalId, () => connectSensor(freeBins(), { networkId, externalId })) : nothing}</li>`)}</ul></section>`;
}

/** @param {Network} network */
const connectionCards = ({ networkId, preset, mqttUrl }) => html`
  <section class="card stack" aria-label="HTTP"><h2>HTTP<small>${words.steps[preset]}</small></h2>${httpSettings(networkId)}<p class="soft">${words.secretHint}</p></section>
  <section class="card stack" aria-label="MQTT"><h2>MQTT<small>${mqttUrl ? words.aboutMqtt : words.mqttOff}</small></h2>
    ${mqttUrl ? [toCopy(words.broker, mqttUrl), toCopy(words.userName, networkId), toCopy(words.topic, `sensors/${networkId}/DEVICE`)] : nothing}</section>`;

/** @param {Network} network */
const summary = ({ preset, sensorCount }) => `${words.presets[preset]} · ${words.sensorCount(sensorCount)}`;

/** @param {Network} network */
const details = network => html`${detailHeading('sensors', network.name, summary(network))}
  <div class="row wrap">
    <button @click=${() => editLatest(() => send('GET', `/v1/sensor-networks/${network.networkId}`), editForm)}>${recycling.edit}</button>
    <button @click=${() => rotateForm(network)}>${words.rotate}</button>
    <button @click=${() => removeForm(network)}>${words.remove}</button></div>
  ${lastMessageCard(network)}${unknownDevicesCard(network)}${connectionCards(network)}`;

/** @param {Network} network */
const row = network => html`<li>${icon('send')}<span class="grow"><a href=${linkTo('sensors', network.networkId)}>${network.name}</a><small>${summary(network)}</small>
  <small>${network.lastMessage ? recycling.actionOn(words.lastMessage, when(network.lastMessage.receivedAt)) : words.noMessage}</small></span></li>`;

export function sensorsSection() {
  const { id } = view();
  if (id) {
    const source = networkOf(encodeURIComponent(id));
    return source.value ? details(source.value) : waiting(source);
  }
  return html`${heading(recycling.sections.sensors, words.aboutNetworks, addButton(words.addNetwork, createForm))}
    ${list(networks(), words.noNetworks, row)}`;
}
