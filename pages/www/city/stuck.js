/// The list of stuck items, the most urgent first, each with the operator's actions.
import { now } from '../shared/api.js';
import { navigate, viewLink, urlState } from '../shared/url-state.js';
import { isRunning, runAction } from '../shared/forms.js';
import { html, icon, live, nothing, repeat } from '../shared/render.js';
import { formatTime, localDate, formatDay } from '../shared/i18n.js';
import { recordLink } from './lists.js';
import { freshnessNote } from './parts.js';
import { SOURCES } from './stuck/sources.js';
import { texts } from './texts.js';

/** @typedef {import('./stuck/item.js').StuckItem} StuckItem */

const GROUPS = /** @type {const} */ (['deliveries', 'recycling', 'money', 'stores', 'messages']);
const MINUTE = 60_000;
/** The number of rows shown before the list is expanded. */
const ROWS = 50;
const RECORD_ROWS = 3;

/** @returns {StuckItem[]} */
export const stuckItems = () =>
  SOURCES.flatMap(({ source, toItem }) => (source().value ?? []).flatMap(item => toItem(item) ?? [])).sort(
    (a, b) => a.urgency - b.urgency || a.since.localeCompare(b.since),
  );

/** @param {string} since */
function ago(since) {
  const minutes = Math.max(0, Math.floor((now() - Date.parse(since)) / MINUTE));
  return minutes < 60
    ? texts.minutes(minutes)
    : minutes < 48 * 60
      ? texts.hours(Math.floor(minutes / 60))
      : texts.days(Math.floor(minutes / 1440));
}

/**
 * @param {StuckItem} item
 * @param {import('./stuck/item.js').Action} action
 * @param {boolean} isFirst
 */
export function actionButton(item, action, isFirst) {
  const classes = isFirst ? 'go' : '';
  if (action.href)
    return html`<a class="button ${classes}" href=${action.href}
      >${action.icon ? icon(action.icon) : nothing}${action.name}</a
    >`;
  const key = `${item.key} ${action.name}`;
  return html`<button
    class=${classes}
    ?disabled=${!action.run || isRunning(key)}
    @click=${() => runAction(key, async () => action.run?.(), action.done)}
  >
    ${action.icon ? icon(action.icon) : nothing}${action.name}
  </button>`;
}

/**
 * @param {StuckItem} item
 * @param {number} index
 */
function row(item, index) {
  const { since = item.since, more, where = '', who, actions } = item.details();
  const classes = item.urgency < 3 ? 'hot' : '';
  return html`<li>
    <b class=${classes}
      ><time datetime=${since} title="${formatDay(localDate(since))} ${formatTime(since)}">${ago(since)}</time></b
    >
    <div><b class=${classes}>${item.title}</b>${more ? html`<small>${more}</small>` : nothing}</div>
    <div class="where">
      ${item.orderId ? html`<a href=${recordLink('orders', item.orderId)}>${where || texts.paidFor['order-service']}</a>` : where}${who ? html`<small>${who}</small>` : nothing}
    </div>
    <div class="row wrap">${actions.map((action, at) => actionButton(item, action, index === 0 && at === 0))}</div>
  </li>`;
}

/**
 * The items about one of these orders or recycling points, for their record.
 * @param {(string | undefined)[]} ids
 */
export function stuckAbout(ids) {
  const items = stuckItems().filter(item => [item.orderId, item.pointId].some(id => id && ids.includes(id)));
  return html`${items.slice(0, RECORD_ROWS).map(item => {
    const { more, where, actions } = item.details();
    return html`<div class="card warn">
      <p><b class="hot">${item.title}</b><small>${[item.pointId && where, more].filter(Boolean).join(' · ')}</small></p>
      <div class="row wrap">${actions.map(action => actionButton(item, action, false))}</div>
    </div>`;
  })}`;
}

/** @param {StuckItem[]} listed */
export function stuckList(listed) {
  const { rows = ROWS } = urlState();
  const isLoaded = SOURCES.every(({ source }) => source().value);
  const hasFailed = SOURCES.some(({ source }) => source().error);
  return html`${
    listed.length
      ? html`<ul class="card list stuck" aria-label=${texts.sections.stuck}>
          ${repeat(listed.slice(0, Number(rows)), item => item.key, row)}
        </ul>`
      : isLoaded
        ? html`<div class="card empty">
            ${icon('check')}
            <p><b>${texts.nothingStuck}</b></p>
            <p class="soft">${texts.nothingStuckYet}</p>
          </div>`
        : hasFailed
          ? nothing
          : html`<div class="card">
              <p class="ghost"></p>
              <p class="ghost"></p>
            </div>`
  }
  ${
    listed.length > Number(rows)
      ? html`<p>
          <a class="button" href=${viewLink({ rows: Number(rows) + ROWS })}
            >${texts.moreStuck(listed.length - Number(rows))}</a
          >
        </p>`
      : nothing
  }${freshnessNote(SOURCES.map(({ name, source }) => ({ name, source: source() })))}`;
}

export function stuckPage() {
  const items = stuckItems();
  const { kind = '' } = urlState();
  return html`<main>
    <fieldset class="row wrap">
      <legend class="sr">${texts.filter}</legend>
      ${['', ...GROUPS].map(
        group =>
          html`<label class="pick"
            ><input
              type="radio"
              name="kind"
              .checked=${live(kind === group)}
              @change=${() => navigate(viewLink({ kind: group, rows: '' }), true)}
            /><span>
              ${texts.groups[/** @type {''} */ (group)]}
              ${items.filter(item => !group || item.group === group).length}</span
            ></label
          >`,
      )}
      <span class="soft push">${texts.urgentFirst}</span>
    </fieldset>
    ${stuckList(items.filter(item => !kind || item.group === kind))}
  </main>`;
}
