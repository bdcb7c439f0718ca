/// The operator's announcements, each with its state and how many messages were sent.
import { texts as statementTexts } from '../../shared/statement/texts.js';
import { now, requestWithRetry } from '../../shared/api.js';
import { openFormDialog } from '../../shared/forms.js';
import { formatEnd } from '../../shared/end-time.js';
import { commonTexts, errorMessage, formatDay, formatTime, language, localDate } from '../../shared/i18n.js';
import { paged, getJson, pageOf } from '../../shared/lists.js';
import { polledByKey } from '../../shared/polling.js';
import { html, icon, nothing } from '../../shared/render.js';
import { openAnnouncementForm } from './form.js';
import { texts } from './texts.js';

/** @typedef {import('./form.js').Announcement} Announcement */
/** @typedef {import('./form.js').Channels} Channels */

const PATH = pageOf('/v1/announcements', 50);
const pages = polledByKey(getJson, 10);
/** @type {() => import('../../shared/polling.js').Polled<{items: Announcement[], availableChannels: Channels, emailsPerDay?: number}>} */
const announcements = () => pages(PATH);

/** @param {string} at */
const dayAndTime = at => `${formatDay(localDate(at))} ${formatTime(at)}`;

/** @param {Announcement} announcement */
function stateOf({ startsAt, endsAt }) {
  // The page knows the server's time only to the second, and an announcement that was just ended must read so.
  const time = now() + 2000;
  if (Date.parse(endsAt) <= time) return 'ended';
  return Date.parse(startsAt) > time ? 'scheduled' : 'shown';
}

/** @param {Announcement} announcement */
const confirmEnd = ({ announcementId }) =>
  openFormDialog({
    title: texts.end,
    text: () => html`<p>${texts.endMeans}</p>`,
    button: texts.end,
    isDestructive: true,
    run: () => requestWithRetry('POST', `/v1/announcements/${announcementId}/end`).then(announcements().reload),
  });

/** @param {Announcement} announcement */
function progress(announcement) {
  const { channels, sent, failed, sending } = announcement;
  const isSending = sending && stateOf(announcement) === 'shown';
  const facts = [
    channels.map(name => texts.channels[name]).join(commonTexts.comma),
    texts.sent(sent),
    failed && texts.failed(failed),
    isSending && texts.sending,
  ];
  return channels.length || sent ? html`<p class="soft">${facts.filter(Boolean).join(' · ')}</p>` : nothing;
}

/**
 * @param {Announcement} announcement
 * @param {Channels} channels
 */
function card(announcement, channels) {
  const { audiences, startsAt, endsAt, texts: translations } = announcement;
  const wording = translations.find(each => each.language === language) ?? translations[0];
  const state = stateOf(announcement);
  return html`<section class="card">
    <div class="row wrap">
      <h2 class="grow">${wording?.title}</h2>
      <span class="chip ${state === 'shown' ? '' : 'off'}">${texts.states[state]}</span>
    </div>
    <div>${wording?.text.split('\n').map(line => html`<p>${line}</p>`)}</div>
    <p class="soft">
      ${audiences.map(name => texts.audiences[name]).join(commonTexts.comma)} · ${dayAndTime(startsAt)} –
      ${formatEnd(endsAt)}
    </p>
    ${progress(announcement)}
    <div class="row wrap">
      <button @click=${() => openAnnouncementForm(channels, announcements(), announcement)}>${texts.edit}</button>
      ${state === 'ended' ? nothing : html`<button @click=${() => confirmEnd(announcement)}>${texts.end}</button>`}
    </div>
  </section>`;
}

export function announcementsPage() {
  const { value, error, reload } = announcements();
  const { items, more } = paged(PATH, path => pages(path).value, statementTexts.more);
  const channels = value?.availableChannels ?? [];
  return html`<main>
    <div class="row wrap">
      <p class="grow soft">${texts.means}</p>
      <button class="go" ?disabled=${!value} @click=${() => openAnnouncementForm(channels, announcements())}>
        ${icon('plus')}${texts.create}
      </button>
    </div>
    ${
      error
        ? html`<p class="note hot" role="alert">
            ${icon('warn')}<span>${errorMessage(error)}</span><button @click=${reload}>${commonTexts.again}</button>
          </p>`
        : nothing
    }
    ${items.map(each => card(each, channels))}${more}
    ${
      value?.items.length === 0
        ? html`<div class="card empty">
            ${icon('bell')}
            <p><b>${texts.none}</b></p>
          </div>`
        : nothing
    }
    ${value || error ? nothing : html`<div class="card"><p class="ghost"></p></div>`}
  </main>`;
}
