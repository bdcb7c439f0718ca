/// What depends on a role: who else has it, and the work that is still open.
import { requestJson } from '../../shared/api.js';
import { errorMessage, formatMoney, sentences } from '../../shared/i18n.js';
import { fetchAll, pageOf } from '../../shared/lists.js';
import { html, icon, nothing } from '../../shared/render.js';
import { MAX_PAGES } from '../lists.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Membership} Membership */
/** @typedef {Partial<Record<keyof typeof texts.open, number | import('../../types.js').Money>>} OpenWork */

/**
 * @param {string} path
 * @param {(item: any) => boolean} [test]
 */
const count = async (path, test = () => true) => (await fetchAll(path, MAX_PAGES)).filter(test).length;

/** @param {string} filter */
const openOrders = filter => count(`/v1/orders?contacts=false&${filter}&state=offered&state=accepted&state=ready`);

/**
 * By role; the argument is the ID of the role's party, or else of the user.
 * @type {Partial<Record<Membership['role'], (id: string) => Promise<OpenWork>>>}
 */
const OPEN_WORK = {
  store: async id => ({ orders: await openOrders(`storeId=${id}`) }),
  platform: async id => ({ orders: await openOrders(`platformId=${id}`) }),
  async keeper(id) {
    const [requests, bookings, inUse = 0, overdue = 0] = await Promise.all(
      ['requested', 'confirmed', 'in_use', 'overdue'].map(state =>
        count(`/v1/bookings?facilityId=${id}&state=${state}`),
      ),
    );
    return { requests, bookings, loans: inUse + overdue };
  },
  async courier(id) {
    const account = `courier:${id}`;
    const [{ items }, { cashHeld }] = await Promise.all([
      requestJson('GET', pageOf(`/v1/deliveries?courierId=${id}`, 50)),
      requestJson('GET', `/v1/accounts/${account}`),
    ]);
    const isOpen = (/** @type {{state: string}} */ { state }) =>
      !['delivered', 'returned', 'cancelled'].includes(state);
    return { deliveries: items.filter(isOpen).length, cash: cashHeld };
  },
  async crew(id) {
    const { shift } = await requestJson('GET', `/v1/crews/${id}`);
    if (shift !== 'started') return {};
    /** @type {import('../../types.js').CrewRoute} */
    const { stops } = await requestJson('GET', `/v1/crews/${id}/route`);
    return { stops: stops.filter(({ state }) => state === 'planned' || state === 'arrived').length };
  },
  agent: async id => ({ mandates: await count(`/v1/mandates?holder=agent:${id}`, ({ state }) => state === 'given') }),
  async resident(id) {
    /** @type {import('../../types.js').ErasurePreview} */
    const { waitsFor, bookings, losses } = await requestJson('GET', `/v1/residents/${id}/erasure-preview`);
    return { activities: waitsFor.length, bookings: bookings.length, credit: losses.credit };
  },
};

/**
 * @param {Membership} membership
 * @returns {Promise<number | undefined>} undefined for roles in which nobody stands in for another
 */
async function otherHolders({ role, party, subjectId }) {
  if (role === 'resident' || role === 'agent' || role === 'device') return undefined;
  return party
    ? count(
        `/v1/memberships?party=${encodeURIComponent(party)}`,
        each => each.role === role && each.subjectId !== subjectId,
      )
    : count(`/v1/users?role=${role}`, user => user.id !== subjectId && !user.disabled);
}

/** @param {OpenWork} work */
function workList(work) {
  const rows = Object.entries(work).filter(([, value]) => (typeof value === 'number' ? value : value.amount));
  return rows.length
    ? html`<h3>${texts.stillOpen}</h3>
        <dl class="bill">
          ${rows.map(
            ([name, value]) =>
              html`<div>
                <dt>${texts.open[/** @type {keyof OpenWork} */ (name)]}</dt>
                <dd>${typeof value === 'number' ? value : formatMoney(value)}</dd>
              </div>`,
          )}
        </dl>
        <p class="soft">${texts.stays}</p>`
    : html`<p class="soft">${texts.nothingOpen}</p>`;
}

/** @param {string} text */
const warning = text => html`<p class="note hot">${icon('warn')}<span>${text}</span></p>`;

/**
 * Reads and renders the effects of removing a role. A failure is shown instead, because a misused role must be
 * removable while another service is down.
 * @param {Membership} membership
 */
export async function roleEffects(membership) {
  const { role, party, subjectId } = membership;
  const mayInvite = ['operator', 'platform', 'chain', 'fleet'].includes(role);
  const details = await Promise.all([
    requestJson('GET', '/session'),
    otherHolders(membership),
    OPEN_WORK[role]?.(party?.split(':')[1] ?? subjectId),
  ]).then(
    ([me, others, work]) =>
      html`${role === 'operator' && me.subject === subjectId ? warning(texts.ownRole) : nothing}${
        others === 0 ? warning(texts.lastOne) : others ? html`<p>${texts.others(others)}</p>` : nothing
      }${work ? workList(work) : nothing}`,
    failure => warning(errorMessage(failure)),
  );
  return html`<p>${sentences(texts.atOnce, mayInvite && texts.linksEnd)}</p>
    ${details}`;
}
