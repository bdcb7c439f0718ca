/// Everything about one resident: credit and debts, orders, bookings, pickups, helpers and personal data.
import { requestJson } from '../../shared/api.js';
import { commonTexts, formatMoney } from '../../shared/i18n.js';
import { polledByKey } from '../../shared/polling.js';
import { html, nothing } from '../../shared/render.js';
import { totalsCard } from '../../shared/table/table.js';
import { viewLink } from '../../shared/url-state.js';
import { totalDebt } from '../../resident/me/erasure.js';
import { contactsButton } from '../contacts.js';
import { recordLink } from '../lists.js';
import { latestOrders } from '../orders/table.js';
import { loadingOrError } from '../parts.js';
import { factList, recordLayout, recordPlaceholder, titledCard } from '../records/layout.js';
import { bookingsTable, pickupsTable } from './activity.js';
import { deskCard } from './desk.js';
import { mandatesCard } from './mandates.js';
import { dataCard, lookupLog, previewOf } from './privacy.js';
import { texts } from './texts.js';

/** Each read is audit-logged, so an open record is read again only after this time. */
const PROFILE_SECONDS = 300;

/** @type {(id: string) => import('../../shared/polling.js').Polled<import('../../types.js').ResidentProfile>} */
const profileOf = polledByKey(id => requestJson('GET', `/v1/residents/${id}`), PROFILE_SECONDS);

/** @param {string} id */
function moneyCards(id) {
  const source = previewOf(id);
  const preview = source.value;
  if (!preview && source.error) return loadingOrError(source);
  return html`${totalsCard([
    { label: texts.credit, value: preview && formatMoney(preview.losses.credit) },
    { label: texts.debts, value: preview && formatMoney(totalDebt(preview)) },
    { label: texts.cashRefunds, value: preview && formatMoney(preview.losses.cashRefunds) },
  ])}${
    preview?.debts.length
      ? titledCard(
          texts.debts,
          html`<ul class="list">
            ${preview.debts.map(
              ({ orderId, amount }) =>
                html`<li>
                  <b class="grow">${formatMoney(amount)}</b
                  ><a href=${recordLink('orders', orderId)}>${texts.openOrder}</a>
                </li>`,
            )}
          </ul>`,
        )
      : nothing
  }`;
}

/**
 * The record's main column. It shows nothing until the read has been logged.
 * @param {string} id
 */
export function activityCards(id) {
  if (!profileOf(id).value) return loadingOrError(profileOf(id));
  const allOrders = viewLink({ view: 'orders', resident: id, day: 'all' }, {});
  return html`${moneyCards(id)}${latestOrders(`residentId=${id}`, allOrders)}${bookingsTable(id)}${pickupsTable(id)}`;
}

/**
 * @param {string} id
 * @param {string} name
 */
export function sideCards(id, name) {
  const profile = profileOf(id).value;
  if (!profile) return nothing;
  const contacts = profile.maskedContacts.join(commonTexts.comma);
  return html`${
    contacts || profile.userId
      ? titledCard(texts.resident, html`${factList([[texts.contacts, contacts]])}${contactsButton(id, name)}`)
      : nothing
  }${deskCard(profile, profileOf(id).reload)}${mandatesCard(id)}${dataCard(id)}${lookupLog(id)}`;
}

/**
 * @param {string} id
 * @param {(userId: string) => import('../../shared/render.js').Template} withLogin the page of a resident who has one
 */
export function residentPage(id, withLogin) {
  const { value, error, reload } = profileOf(id);
  const back = viewLink({ view: 'people' }, {});
  if (!value) return recordPlaceholder(back, error, reload);
  if (value.userId) return withLogin(value.userId);
  const title = value.maskedContacts[0] ?? texts.resident;
  return recordLayout({ back, title, subtitle: texts.noLogin, main: activityCards(id), side: sideCards(id, title) });
}
