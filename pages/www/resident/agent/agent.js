/// The page on which an agent chooses a resident who has given a mandate, or requests a new mandate.
import { requestWithRetry, logOut } from '../../shared/api.js';
import { redraw, html, icon } from '../../shared/render.js';
import { readPhone } from '../../shared/phone.js';
import { localDate, language, commonTexts } from '../../shared/i18n.js';
import { fetchAll } from '../../shared/lists.js';
import { saveStored } from '../offline.js';
import { actFor } from './acting.js';
import { actionState, submitHandler, actionError } from '../shared/action.js';
import { textField } from '../shared/form.js';
import { cachedGet, withFullList } from '../shared/cache.js';
import { shortDate } from '../shared/time-text.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Mandate} Mandate */

/**
 * Stores the name with the mandate, for the agent's other devices.
 * @param {string} residentId
 * @param {string} residentName
 */
async function saveNameAndStart(residentId, residentName) {
  await requestWithRetry('POST', '/v1/mandates', { residentId, residentName });
  actFor(residentId, residentName);
}

const form = { name: '', phone: '', code: '' };
/** @type {Mandate | null} */
let pendingMandate = null;

/** The resident's phone number, in E.164. */
let pendingPhone = '';

const requestMandate = async () => {
  pendingMandate = await requestWithRetry('POST', '/v1/mandates', {
    contact: { phone: (pendingPhone = await readPhone(form.phone, texts.theirPhone)) },
    residentName: form.name.trim() || undefined,
    language: ['zh', 'pt'].includes(language) ? language : 'en',
  });
};

async function confirmMandate() {
  if (!pendingMandate) return;
  /** @type {Mandate} */
  const { residentId } = await requestWithRetry('POST', `/v1/mandates/${pendingMandate.mandateId}/confirm`, {
    code: form.code,
  });
  if (!residentId) return;
  // Stored for the address form, because the API does not return a resident's phone number to an agent.
  saveStored(`phone ${residentId}`, pendingPhone);
  actFor(residentId, form.name.trim());
}

/**
 * @param {'name' | 'phone' | 'code'} name
 * @param {string} label
 * @param {Parameters<typeof textField>[3]} [options]
 */
const field = (name, label, options) =>
  textField(
    label,
    form[name],
    next => {
      form[name] = next;
    },
    { isRequired: true, maxLength: 60, ...options },
  );

const requestForm = () =>
  html`<form class="card" @submit=${submitHandler(requestMandate)}>
    <h2>${texts.askSomebody}</h2>
    ${field('name', texts.theirName)}${field('phone', texts.theirPhone, { type: 'tel', maxLength: 20 })}${actionError()}
    <button class="go" ?disabled=${actionState.isBusy}>${texts.sendCode}</button>
  </form>`;

const codeForm = () =>
  html`<form class="card" @submit=${submitHandler(confirmMandate)}>
    <h2>${form.name}<small>${texts.codeSent(form.phone)}</small></h2>
    ${field('code', texts.theirCode, { inputMode: 'numeric', maxLength: 6 })}${actionError()}
    <button class="go" ?disabled=${actionState.isBusy}>${texts.agree}</button>
    <button
      class="plain"
      type="button"
      @click=${() => {
        pendingMandate = null;
        redraw();
      }}
    >
      ${texts.otherPhone}
    </button>
  </form>`;

/** @param {Mandate} mandate */
function row({ residentId = '', residentName: name, givenAt }) {
  const since = givenAt ? texts.since(shortDate(localDate(givenAt))) : '';
  // A mandate that was requested without a name gets one now.
  if (!name) {
    return html`<li>
      <form
        class="stack grow"
        @submit=${(/** @type {SubmitEvent} */ event) => {
          const typed = String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('name')).trim();
          submitHandler(() => saveNameAndStart(residentId, typed))(event);
        }}
      >
        <label class="field"
          >${texts.callThem}<small>${since}</small
          ><input name="name" required maxlength="60" pattern=".*\\S.*" autocomplete="off" /></label
        ><button class="go">${texts.goOn}</button>
      </form>
    </li>`;
  }
  return html`<li>
    <button class="grow row plain" @click=${() => actFor(residentId, name)}>
      <b class="grow">${name}<small>${since}</small></b
      >${icon('go')}
    </button>
  </li>`;
}

/** The localStorage keys of a resident's addresses, phone number and invoice details. They end in the resident's ID. */
const DETAILS_KEY = /^kept (?:visit|doors|home|phone|invoice) (\S+)$/;

/**
 * Deletes this device's details of residents whose mandate has ended, which includes those who were erased.
 * @param {string} mandatesPath
 */
async function deleteFormerResidents(mandatesPath) {
  // Listed first, so that a mandate that is given during the request keeps its phone number.
  const keys = Object.keys(localStorage).filter(key => DETAILS_KEY.test(key));
  if (!keys.length) return;
  /** @type {Mandate[]} */
  const mandates = await fetchAll(mandatesPath);
  const current = new Set(mandates.filter(each => each.state === 'given').map(each => each.residentId));
  for (const key of keys) if (!current.has(DETAILS_KEY.exec(key)?.[1])) localStorage.removeItem(key);
}

/** @param {string} subject the agent's user ID */
export function agentPage(subject) {
  const mandatesPath = `/v1/mandates?holder=agent:${subject}`;
  // After a failure, the next opening of this page tries again.
  deleteFormerResidents(mandatesPath).catch(() => {});
  return () => residentChoice(mandatesPath);
}

/** @param {string} mandatesPath */
const residentChoice = mandatesPath =>
  html` <header class="bar">
      ${icon('mark', 'mark')}
      <h1>${texts.forWhom}</h1>
    </header>
    <main>
      ${withFullList(mandatesPath, (/** @type {Mandate[]} */ mandates) => {
        const activeMandates = mandates.filter(each => each.state === 'given' && each.residentId);
        return activeMandates.length
          ? html`<ul class="card list">
              ${activeMandates.map(row)}
            </ul>`
          : html`<p class="note">${icon('people')}<span>${texts.nobodyYet}</span></p>`;
      })}
      ${
        pendingMandate
          ? codeForm()
          : cachedGet('/v1/message-channels')?.sms === false
            ? html`<p class="note">${icon('warn')}<span>${texts.noSms}</span></p>`
            : requestForm()
      }
      <p class="soft"><a href="/">${commonTexts.yike}</a></p>
    </main>`;

/** The page for a user who is neither a resident nor an agent. */
export const noAccessPage = () =>
  html`<main>
    <div class="card empty">
      ${icon('user')}
      <p><b>${texts.notForYou}</b></p>
      <p class="soft">${texts.notForYouWhy}</p>
      <p class="row wrap">
        <a class="button" href="/">${texts.otherPages}</a><button @click=${logOut}>${commonTexts.logOut}</button>
      </p>
    </div>
  </main>`;
