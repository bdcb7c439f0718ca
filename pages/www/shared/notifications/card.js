/// The card on which a user turns notifications on for this device, and turns channels off.
import { requestJson, UnavailableError, ApiError } from '../api.js';
import { redraw, html, icon, loading, nothing } from '../render.js';
import { findLink, isInWeChat, startLink } from '../wechat.js';
import { errorMessage } from '../i18n.js';
import { channelChanges, hasAddress } from './own-addresses.js';
import { isOn, isSupported, subscribe, unsubscribe } from './push.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').NotificationPreferences} Preferences */
/** @typedef {Exclude<Preferences['available'][number], 'push'>} Channel */

/**
 * The channels other than push. Staff have no phone number on record.
 * @type {Record<string, Channel[]>}
 */
const CHANNELS = {
  resident: ['wechat', 'sms', 'email'],
  store: ['wechat', 'email'],
  keeper: ['wechat', 'email'],
  courier: ['wechat', 'email'],
  crew: ['email'],
  operator: ['email'],
};
/** The delay before a failed request for the preferences is retried, in ms. */
const RETRY_AFTER = 10_000;
/** The timeout for subscribing, in ms. A browser that cannot reach its push service may never finish. */
const SUBSCRIBE_TIMEOUT = 20_000;

/** @type {Preferences | undefined} */
let preferences;
/** @type {Preferences['available']} the channels that have templates for this app's notifications */
let appChannels = [];
let isRequested = false;
let isLoading = true;
let isBusy = false;
let error = '';

/** @param {string} app */
async function load(app) {
  isRequested = true;
  try {
    const [all, ofApp = all] = await Promise.all([
      requestJson('GET', '/v1/me/notification-preferences'),
      app === 'operator' || app === 'crew'
        ? undefined
        : requestJson('GET', `/v1/me/notification-preferences?app=${app}`),
    ]);
    preferences = all;
    appChannels = ofApp.available;
    redraw();
    if (all.available.includes('wechat')) hasAddress.wechat = Boolean((await findLink()).openid);
  } catch (failure) {
    // A refusal means that this user gets no notifications, so the card stays hidden.
    if (failure instanceof UnavailableError)
      setTimeout(() => {
        isRequested = false;
        redraw();
      }, RETRY_AFTER);
  }
  isLoading = false;
  redraw();
}

/** @param {() => Promise<unknown>} change */
async function run(change) {
  if (isBusy) return;
  isBusy = true;
  error = '';
  redraw();
  try {
    await change();
    channelChanges.count++;
  } catch (failure) {
    error =
      failure instanceof UnavailableError || failure instanceof ApiError ? errorMessage(failure) : texts.noPushService;
  }
  isBusy = false;
  redraw();
}

/**
 * @param {Channel | 'push'} channel
 * @param {boolean} isEnabled
 */
async function setChannel(channel, isEnabled) {
  const others = preferences?.disabled.filter(each => each !== channel) ?? [];
  preferences = await requestJson('PUT', '/v1/me/notification-preferences', {
    body: { disabled: isEnabled ? others : [...others, channel] },
  });
}

/**
 * @param {string} app
 * @param {string} pushKey
 */
async function turnOn(app, pushKey) {
  // Safari asks for the permission only during a tap, so this call comes first.
  if ((await Notification.requestPermission()) !== 'granted') return;
  await Promise.race([
    subscribe(requestJson, app, pushKey),
    new Promise((_, fail) => setTimeout(fail, SUBSCRIBE_TIMEOUT)),
  ]);
  if (preferences?.disabled.includes('push')) await setChannel('push', true);
}

/** Says why this browser cannot show notifications; empty if it can. */
function pushObstacle() {
  if (isSupported()) return Notification.permission === 'denied' ? texts.blocked : '';
  return /iPhone|iPad/.test(navigator.userAgent) && !/MicroMessenger/.test(navigator.userAgent)
    ? texts.addToHomeScreen
    : texts.unsupported;
}

/**
 * @param {string} app
 * @param {Preferences} current
 */
function pushPart(app, { pushKey, disabled }) {
  if (!pushKey) return nothing;
  if (pushObstacle()) return html`<p class="soft">${pushObstacle()}</p>`;
  return isOn(app) && !disabled.includes('push')
    ? html`<p class="row">${icon('check')}<span class="grow">${texts.isOn}</span></p>
        <button ?disabled=${isBusy} @click=${() => run(() => unsubscribe(requestJson, app))}>${texts.turnOff}</button>`
    : html`<button class="go" ?disabled=${isBusy} @click=${() => run(() => turnOn(app, pushKey))}>
        ${icon('bell')}${texts.turnOn}
      </button>`;
}

/** @type {(name: string, isEnabled: boolean) => string} */
const switchLabel = (name, isEnabled) => `${isEnabled ? texts.disable : texts.enable}: ${name}`;

/** @type {(isEnabled: boolean, toggle: () => Promise<unknown>, label: string) => unknown} */
const switchButton = (isEnabled, toggle, label) =>
  html`<button ?disabled=${isBusy} aria-label=${label} @click=${() => run(toggle)}>
    ${isEnabled ? texts.disable : texts.enable}
  </button>`;

/**
 * @param {string} name
 * @param {boolean} isEnabled
 * @param {() => Promise<unknown>} toggle
 * @param {string} [onText]
 */
const switchRow = (name, isEnabled, toggle, onText = texts.on) =>
  html`<li class="wrap">
    <span class="grow"><b>${name}</b><small class="line">${isEnabled ? onText : texts.off}</small></span>
    ${switchButton(isEnabled, toggle, switchLabel(name, isEnabled))}
  </li>`;

/**
 * @param {Channel} channel
 * @param {boolean} isEnabled
 */
function channelRow(channel, isEnabled) {
  const name = texts.channels[channel];
  if (hasAddress[channel] === false)
    return html`<li>
      <span class="grow"><b>${name}</b><small class="line">${texts.noAddress[channel]}</small></span>
    </li>`;
  const onText = appChannels.includes(channel) ? texts.on : texts.otherMessagesOnly;
  return switchRow(name, isEnabled, () => setChannel(channel, !isEnabled), hasAddress[channel] ? onText : '');
}

/** @param {Preferences} current */
function announcementsRow({ disabled, announcementsOff }) {
  const toggle = async () => {
    preferences = await requestJson('PUT', '/v1/me/notification-preferences', {
      body: { disabled, announcementsOff: !announcementsOff },
    });
  };
  return switchRow(texts.announcements, !announcementsOff, toggle);
}

const linkButton = () => html`<button ?disabled=${isBusy} @click=${() => run(startLink)}>${texts.linkWeChat}</button>`;

/** Renders the WeChat link button for staff. Residents link WeChat on their account page. */
const linkPart = () => (isInWeChat() ? linkButton() : html`<p class="soft">${texts.openInWeChat}</p>`);

const errorNote = () =>
  error ? html`<p class="note hot" role="alert">${icon('warn')}<span>${error}</span></p>` : nothing;

/** @typedef {{hint?: string, button?: unknown}} Control what the user can do about a channel */

/** @type {(app: string, pushKey: string, isEnabled: boolean) => Control} */
function pushControl(app, pushKey, isEnabled) {
  if (pushObstacle()) return { hint: pushObstacle() };
  return isOn(app) && isEnabled
    ? { hint: texts.isOn, button: switchButton(true, () => unsubscribe(requestJson, app), texts.turnOff) }
    : { button: switchButton(false, () => turnOn(app, pushKey), texts.turnOn) };
}

/** @type {(channel: Channel, isEnabled: boolean) => Control} */
function channelControl(channel, isEnabled) {
  if (!hasAddress[channel]) {
    if (channel !== 'wechat' || hasAddress.wechat === undefined) return {};
    return isInWeChat() ? { button: linkButton() } : { hint: texts.openInWeChat };
  }
  return {
    hint: appChannels.includes(channel) ? '' : texts.otherMessagesOnly,
    button: switchButton(
      isEnabled,
      () => setChannel(channel, !isEnabled),
      switchLabel(texts.channels[channel], isEnabled),
    ),
  };
}

/**
 * Returns the parts of this card for the list of alerts, which takes its place.
 * @param {'store' | 'courier' | 'keeper'} app
 * @returns {{controls: Partial<Record<string, Control>>, announcements?: unknown, error?: unknown}}
 */
export function ownChannels(app) {
  if (!isRequested) load(app);
  if (isLoading) loading.uses++;
  if (!preferences) return { controls: {} };
  const { pushKey, disabled, available } = preferences;
  /** @type {Record<string, Control>} */
  const controls = pushKey ? { push: pushControl(app, pushKey, !disabled.includes('push')) } : {};
  for (const channel of CHANNELS[app] ?? [])
    if (available.includes(channel)) controls[channel] = channelControl(channel, !disabled.includes(channel));
  return {
    controls,
    announcements: Object.keys(controls).length ? announcementsRow(preferences) : nothing,
    error: errorNote(),
  };
}

/**
 * @param {'resident' | 'store' | 'courier' | 'keeper' | 'crew' | 'operator'} app
 * @returns {import('../render.js').Template}
 */
export function notificationsCard(app) {
  if (!isRequested) load(app);
  if (isLoading) loading.uses++;
  const current = preferences;
  const channels =
    CHANNELS[app]?.filter(channel => (channel === 'sms' ? appChannels : current?.available)?.includes(channel)) ?? [];
  const hasPush = app !== 'operator' && app !== 'crew';
  if (!current || !((hasPush && current.pushKey) || channels.length)) return nothing;
  return html`<section class="card" aria-labelledby="notifications">
    <h2 id="notifications">${texts.title}<small>${texts.about[app]}</small></h2>
    ${hasPush ? pushPart(app, current) : nothing}
    ${
      channels.length
        ? html`<ul class="list">
            ${channels.map(channel => channelRow(channel, !current.disabled.includes(channel)))}
          </ul>`
        : nothing
    }
    ${hasAddress.wechat === false && app !== 'resident' && channels.includes('wechat') ? linkPart() : nothing}
    ${channels.length > 1 ? html`<p class="soft">${texts.firstThatWorks}</p>` : nothing}
    ${
      app === 'operator'
        ? nothing
        : html`<ul class="list">
            ${announcementsRow(current)}
          </ul>`
    }
    ${errorNote()}
  </section>`;
}
