/// The phone number and email address that the resident logs in with.
import { requestJson, logIn } from '../../shared/api.js';
import { changeContact } from '../../shared/contact/change.js';
import { texts } from '../../shared/contact/texts.js';
import { dialogView } from '../../shared/forms.js';
import { reportAddress } from '../../shared/notifications/own-addresses.js';
import { html, nothing } from '../../shared/render.js';
import { lazyView } from '../../shared/lazy.js';
import { language } from '../../shared/i18n.js';
import { me } from '../shared/frame.js';
import { cachedGet, refresh } from '../shared/cache.js';

const wechat = lazyView(
  () => import('./wechat.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);
const SET_PASSWORD = `/login/password?next=${encodeURIComponent('/session/start?to=/resident/')}`;
const ACTIONS = { phone: [texts.addPhone, texts.changePhone], email: [texts.addEmail, texts.changeEmail] };

/**
 * @param {'phone' | 'email'} kind
 * @param {string | undefined} address
 * @param {boolean} canVerify
 */
function row(kind, address, canVerify) {
  if (!address && !canVerify) return nothing;
  const title = ACTIONS[kind][address ? 1 : 0] ?? '';
  const change = () =>
    changeContact({
      residentId: me.id,
      kind,
      title,
      needsPassword: true,
      warning: address ? texts.logInAgain : '',
      onChanged: () => (address ? logIn(true) : refresh('/v1/users')),
    });
  return html`<p class="row">
      <span class="grow"><b>${texts[kind]}</b><small class="line">${address ?? texts.none}</small></span>
    </p>
    ${canVerify ? html`<button @click=${change}>${title}</button>` : nothing}`;
}

let isLanguageSent = false;

/**
 * Saves the page's language as the language of the resident's notifications. After a failure, the next visit retries.
 * @param {string | undefined} stored
 */
function updateLanguage(stored) {
  if (isLanguageSent || !stored || stored === language || !['zh', 'en', 'pt'].includes(language)) return;
  isLanguageSent = true;
  requestJson('PUT', '/v1/me/language', { body: { language } }).catch(() => {});
}

export function contactsPart() {
  const user = cachedGet(`/v1/users/${me.subject}`);
  const channels = cachedGet('/v1/message-channels');
  if (!user || !channels) return nothing;
  updateLanguage(user.language);
  reportAddress('sms', user.phone);
  reportAddress('email', user.email);
  // Changing a contact requires the password.
  const hasPassword = user.hasPassword !== false;
  return html`${
    channels.sms || channels.email || user.phone || user.email
      ? html`<section class="card" aria-labelledby="contacts">
          <h2 id="contacts">${texts.title}</h2>
          ${row('phone', user.phone, channels.sms && hasPassword)}${row(
            'email',
            user.email,
            channels.email && hasPassword,
          )}
          ${
            hasPassword
              ? nothing
              : html`<p class="soft">${texts.noPassword}</p>
                  <a class="button" href=${SET_PASSWORD}>${texts.setPassword}</a>`
          }
        </section>`
      : nothing
  }
  ${channels.wechat ? wechat(({ wechatPart }) => wechatPart()) : nothing}${dialogView()}`;
}
