/// The account page: help, login details, coupons, appearance, mandates, personal data and logout.
import { requestWithRetry, logIn, logOutEverywhere } from '../../shared/api.js';
import { deviceCard } from '../../shared/device.js';
import { redraw, html, icon, nothing, modal, showToast } from '../../shared/render.js';
import { lazyView } from '../../shared/lazy.js';
import { formatMoney, commonTexts } from '../../shared/i18n.js';
import { pageOf } from '../../shared/lists.js';
import { formatPhone } from '../../shared/phone.js';
import { topDown } from '../../shared/top-down.js';
import { availableCoupons, myCoupons } from '../coupons/mine.js';
import { tryAction, actionState, submitHandler, actionError } from '../shared/action.js';
import { textField } from '../shared/form.js';
import { lazyPage, routeParts, me, openPage } from '../shared/frame.js';
import { cachedGet, refreshEvery } from '../shared/cache.js';
import { canBorrow, canRecycle } from '../shared/offered.js';
import { dataView, erasedView } from './data.js';
import { helpView } from './help.js';
import { mandatesPart } from './mandates.js';
import { texts } from './texts.js';

const contacts = lazyView(
  () => import('./contacts.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);
const legal = lazyView(
  () => import('../../shared/legal/footer.js'),
  () => /** @type {import('../../shared/render.js').Template} */ (nothing),
);
const coupons = lazyPage(() => import('../coupons/views.js'));
const password = { isOpen: false, old: '', next: '' };
let isConfirmingLogout = false;

/** Changes the password and goes to the login page, because the change ends all sessions. */
const changePassword = async () => {
  await requestWithRetry('PUT', `/v1/users/${me.subject}/password`, {
    currentPassword: password.old,
    password: password.next,
  });
  logIn(true);
};

const logOutAllDevices = () => tryAction(logOutEverywhere);

const passwordForm = () =>
  html`<form class="stack" @submit=${submitHandler(changePassword)}>
    ${textField(
      texts.oldPassword,
      password.old,
      text => {
        password.old = text;
      },
      { type: 'password', autocomplete: 'current-password', isRequired: true, maxLength: 64 },
    )}
    ${textField(
      texts.newPassword,
      password.next,
      text => {
        password.next = text;
      },
      { type: 'password', autocomplete: 'new-password', isRequired: true, maxLength: 64 },
    )}
    <p class="soft">${texts.passwordMeans}</p>
    ${actionError()}
    <div class="pair">
      <button
        type="button"
        @click=${() => {
          password.isOpen = false;
          redraw();
        }}
      >
        ${commonTexts.leaveIt}</button
      ><button class="go" ?disabled=${actionState.isBusy}>${texts.changeIt}</button>
    </div>
  </form>`;

function accountCard() {
  const user = cachedGet(`/v1/users/${me.subject}`);
  // A resident who signed up by phone or email has a generated user name, which is not shown.
  const login =
    user && !/^resident-[0-9a-f-]{36}$/.test(user.username)
      ? html`<small>${texts.loginName} ${user.username}</small>`
      : nothing;
  return html`<section class="card" aria-labelledby="who">
    <h2 id="who">
      ${
        user?.displayName || (!me.isAgent && me.name) || formatPhone(user?.phone ?? '') || user?.email || texts.me
      }${login}
    </h2>
    ${
      user?.hasPassword === false
        ? nothing
        : password.isOpen
          ? passwordForm()
          : html`<button
              @click=${() => {
                password.isOpen = true;
                redraw();
              }}
            >
              ${icon('key')}${texts.password}
            </button>`
    }
  </section>`;
}

/**
 * Shares the link with which the resident offers to collect a neighbour's parcels, or copies it if the browser cannot
 * share.
 */
async function shareLink() {
  const url = `${location.origin}/resident/borrow/#/collector/${me.id}/${encodeURIComponent(me.name)}`;
  try {
    if (navigator.share) {
      await navigator.share({ title: texts.collect, url });
    } else {
      await navigator.clipboard.writeText(url);
      showToast(texts.copied);
    }
  } catch {
    // The user cancelled sharing.
  }
}

/**
 * @param {string} path
 * @param {string} iconName
 * @param {string} name
 * @param {string} [detail]
 * @param {string} [value]
 */
const entry = (path, iconName, name, detail, value) =>
  html`<li>
    <a class="grow row" href=${path}
      ><span class="badge">${icon(iconName)}</span
      ><b class="grow">${name}${detail ? html`<small>${detail}</small>` : nothing}</b
      >${value ? html`<b>${value}</b>` : nothing}${icon('go', 'faint')}</a
    >
  </li>`;

function entries() {
  const balance = !me.isAgent && canRecycle() ? cachedGet(`/v1/residents/${me.id}/credit`)?.balance : undefined;
  return html`<ul class="card list">
    ${entry('/resident/shop/#/door/me', 'pin', texts.addresses, texts.addressesWhy)}
    ${!me.isAgent && cachedGet(pageOf('/v1/pickup-points', 1))?.items.length ? entry('/resident/organiser/', 'people', texts.pickupPoints) : nothing}
    ${myCoupons().length ? entry('#/coupons', 'card', texts.coupons, '', String(availableCoupons().length)) : nothing}
    ${
      !me.isAgent && canRecycle()
        ? entry('/resident/away/#/credit', 'till', texts.credit, texts.creditWhy, balance && formatMoney(balance))
        : nothing
    }
    ${
      me.isAgent
        ? nothing
        : html`${entry('#/help', 'help', texts.help, texts.helpWhy)}${entry(
            '#/data',
            'lock',
            texts.data,
            texts.dataWhy,
          )}`
    }
  </ul>`;
}

const contactCards = () => contacts(({ contactsPart }) => contactsPart());

const collectCard = () =>
  canBorrow(['lockers'])
    ? html`<section class="card" aria-labelledby="collect">
        <h2 id="collect">${texts.collect}<small>${texts.collectWhy}</small></h2>
        <button @click=${shareLink}>${icon('people')}${texts.shareLink}</button>
      </section>`
    : nothing;

const sections = topDown();

/** @returns {import('../shared/frame.js').View} */
const accountView = () => ({
  title: texts.me,
  tab: 'me',
  aside: html`${deviceCard()}
    <section class="card">
      <h2>${texts.everywhere}<small>${texts.everywhereWhy}</small></h2>
      <button
        @click=${() => {
          isConfirmingLogout = true;
          redraw();
        }}
      >
        ${texts.yes}
      </button>
    </section>
    ${legal(
      ({ legalLinks, operatorLine }) =>
        html`<p>${legalLinks()}</p>
          ${operatorLine()}`,
    )}`,
  content: html`${sections(accountCard, entries, ...(me.isAgent ? [] : [contactCards, mandatesPart, collectCard]))}
  ${
    isConfirmingLogout
      ? modal(
          texts.everywhereSure,
          html`${actionError()}<button class="hot" ?disabled=${actionState.isBusy} @click=${logOutAllDevices}>
              ${texts.yes}
            </button>`,
          () => {
            isConfirmingLogout = false;
            redraw();
          },
        )
      : nothing
  }`,
});

/** @returns {import('../shared/frame.js').View} */
function view() {
  if (routeParts()[0] === 'gone') return erasedView();
  if (routeParts()[0] === 'help' || !me.id) return helpView();
  if (routeParts()[0] === 'coupons') return coupons(({ couponsView }) => couponsView(routeParts()[1] ?? ''));
  return routeParts()[0] === 'data' && !me.isAgent ? dataView() : accountView();
}

openPage(view, () => refreshEvery(15_000), { guests: routeParts()[0] === 'help' });
