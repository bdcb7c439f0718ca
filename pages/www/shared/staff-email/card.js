/// The card on which a member of staff adds, changes or removes their email address.
import { ApiError, UnavailableError, requestJson } from '../api.js';
import { formField } from '../forms.js';
import { commonTexts, errorMessage, language, UserError } from '../i18n.js';
import { channelChanges, hasAddress } from '../notifications/own-addresses.js';
import { html, icon, loading, nothing, redraw } from '../render.js';
import { texts } from './texts.js';

/** The delay before a failed request for the address is retried, in ms. */
const RETRY_AFTER = 10_000;

/** @type {{available: boolean, address?: string} | undefined} */
let saved;
/**
 * The change in progress. It has a `codeId` once the code is sent.
 * @type {{address?: string, codeId?: string} | null}
 */
let change = null;
let isRequested = false;
let isLoading = true;
let isBusy = false;
let error = '';

async function load() {
  isRequested = true;
  try {
    saved = await requestJson('GET', '/v1/me/staff-email');
    hasAddress.email = Boolean(saved?.address);
  } catch (failure) {
    if (failure instanceof UnavailableError) setTimeout(load, RETRY_AFTER);
  }
  isLoading = false;
  redraw();
}

/** @param {() => unknown} step */
async function run(step) {
  if (isBusy) return;
  isBusy = true;
  error = '';
  redraw();
  try {
    await step();
  } catch (failure) {
    error = errorMessage(failure);
  }
  isBusy = false;
  redraw();
}

/** @param {FormData} form */
async function sendCode(form) {
  const address = String(form.get('address')).normalize('NFKC').trim();
  const { codeId } = await requestJson('POST', '/v1/codes', {
    body: {
      purpose: 'contact',
      contact: { email: address },
      language: ['zh', 'pt'].includes(language) ? language : 'en',
    },
  }).catch(failure => {
    if (failure instanceof ApiError && failure.status === 400) throw new UserError(texts.invalid);
    // Only the limit on verification codes has so long a `Retry-After`.
    const wait = failure instanceof UnavailableError ? (failure.retryAfter ?? 0) : 0;
    throw wait > 10_000 ? new UserError(texts.tooManyCodes(Math.ceil(wait / 60_000))) : failure;
  });
  change = { address, codeId };
}

/** @param {FormData} form */
async function confirmAddress(form) {
  const code = String(form.get('code')).normalize('NFKC').replace(/\D/g, '');
  if (code.length !== 6) throw new UserError(texts.sixDigits);
  await requestJson('PUT', '/v1/me/staff-email', {
    body: { codeId: change?.codeId, code, currentPassword: form.get('currentPassword') },
  });
  channelChanges.count++;
  await load();
  change = null;
}

async function remove() {
  await requestJson('DELETE', '/v1/me/staff-email');
  channelChanges.count++;
  await load();
}

/**
 * @param {(form: FormData) => Promise<void>} submit
 * @param {string} button
 * @param {unknown} fields
 */
const form = (submit, button, fields) =>
  html`<form
    class="stack"
    @submit=${(/** @type {SubmitEvent & {target: HTMLFormElement}} */ event) => {
      event.preventDefault();
      run(() => submit(new FormData(event.target)));
    }}
  >
    ${fields}
    <div class="row wrap">
      <button class="go" ?disabled=${isBusy}>${button}</button>
      ${change ? html`<button class="plain" type="button" @click=${() => run(() => (change = null))}>${commonTexts.back}</button>` : nothing}
    </div>
  </form>`;

/** @param {boolean} asksAtOnce */
function content(asksAtOnce) {
  if (change?.codeId)
    return form(
      confirmAddress,
      texts.confirm,
      html`<p class="note"><span>${texts.sentTo(change.address ?? '')}</span></p>
        ${formField({ name: 'code', label: texts.code, max: 12 })}
        <label class="field"
          >${texts.password}<input name="currentPassword" type="password" autocomplete="current-password" required
        /></label>`,
    );
  if (change || (asksAtOnce && !saved?.address))
    return form(sendCode, texts.sendCode, formField({ name: 'address', label: texts.address, max: 254 }));
  return html`${saved?.address ? html`<p class="note">${icon('check')}<span>${saved.address}</span></p>` : nothing}
    <div class="row wrap">
      <button @click=${() => run(() => (change = {}))}>${saved?.address ? texts.change : texts.add}</button>
      ${saved?.address ? html`<button class="plain" @click=${() => run(remove)}>${texts.remove}</button>` : nothing}
    </div>`;
}

/**
 * Returns the user's address and the forms that change it; undefined in a city that cannot send email.
 * @param {boolean} asksAtOnce opens the form for a user without an address
 */
export function staffEmail(asksAtOnce) {
  if (!isRequested) load();
  if (isLoading) loading.uses++;
  if (!saved?.available) return undefined;
  const problem = error ? html`<p class="note hot" role="alert">${icon('warn')}<span>${error}</span></p>` : nothing;
  return { address: saved.address, forms: html`${content(asksAtOnce)}${problem}` };
}

/** @returns {import('../render.js').Template} nothing in a city that cannot send email */
export function staffEmailCard() {
  const email = staffEmail(false);
  if (!email) return nothing;
  return html`<section class="card" aria-labelledby="staff-email">
    <h2 id="staff-email">${texts.title}<small>${texts.about}</small></h2>
    ${email.forms}
  </section>`;
}
