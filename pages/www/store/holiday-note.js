/// Announces on the board that the city's holidays close the store.
import { now } from '../shared/api.js';
import { openingsOn } from '../shared/hours.js';
import { texts } from '../shared/hours/texts.js';
import { addDays, formatDay, localDate } from '../shared/i18n.js';
import { html, icon } from '../shared/render.js';

const NOTICE_DAYS = 14;

/** @param {import('../shared/hours.js').Hours} hours */
export function holidayNote(hours) {
  const today = localDate(now());
  const closed = (hours.holidays ?? []).filter(day => day >= today && !openingsOn(hours, day).length);
  const first = closed.find(day => openingsOn({ ...hours, holidays: [] }, day).length);
  if (!first || first > addDays(today, NOTICE_DAYS)) return html``;
  let last = first;
  while (closed.includes(addDays(last, 1))) last = addDays(last, 1);
  const days = [...new Set([first, last])].map(formatDay).join(' – ');
  return html`<a class="note ${first === today ? 'hot' : ''}" href="#/hours"
    >${icon('clock')}<span>${texts.closesForHoliday(days)}</span>${icon('go')}</a
  >`;
}
