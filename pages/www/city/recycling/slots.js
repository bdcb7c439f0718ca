/// Pickup slots: opened by a weekly pattern, then resized or closed one by one.
import { ask, insist } from '../../shared/api.js';
import { askFor } from '../../shared/deed.js';
import { html, nothing, tell } from '../../shared/draw.js';
import { fresh } from '../../shared/fresh.js';
import { Sentence, clock, date, dayName, say } from '../../shared/words.js';
import { addButton, heading, list, rowButton } from './parts.js';
import { reload, services } from './sources.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').PickupSlot} Slot */
/** @typedef {import('../../shared/deed.js').Field} Field */

const DAYS = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];
/** The API lists no more than these. */
const MOST_LISTED = 200;

/** @type {() => import('../../shared/fresh.js').Fresh<Slot[]>} */
const slots = fresh(async () => (await ask('GET', '/v1/pickup-slots')).items, 30);

const weeklyForm = () => askFor({
  title: words.addSlots, text: () => html`<p class="soft">${words.aboutPattern}</p>`, button: words.openSlots,
  fields: [
    ...DAYS.map((day, index) => /** @type {Field} */ ({ name: day, label: say.days[index], kind: 'tick', value: index < 5 })),
    { name: 'start', label: words.slotStart, kind: 'time', value: '09:00' },
    { name: 'end', label: words.slotEnd, kind: 'time', value: '13:00' },
    { name: 'capacity', label: words.capacity, kind: 'number', min: 1, max: 1000, value: 8 },
    { name: 'weeks', label: words.weeks, kind: 'number', min: 1, max: 12, value: 4 },
  ],
  run: async answers => {
    const days = DAYS.filter(day => answers[day]);
    if (!days.length) throw new Sentence(words.selectADay);
    const opened = await insist('POST', '/v1/pickup-slots/open-weekly', { days, start: answers.start, end: answers.end, capacity: Number(answers.capacity), weeks: Number(answers.weeks) });
    await reload(slots());
    tell(words.slotsOpened(opened.items.length));
  },
});

/** @param {Slot} slot */
const slotName = ({ window }) => `${dayName(date(window.start))} ${clock(window.start)}–${clock(window.end)}`;

/** @param {Slot} slot */
const slotForm = slot => askFor({
  title: slotName(slot), button: say.save, done: say.saved,
  fields: [
    { name: 'capacity', label: words.capacity, kind: 'number', min: Math.max(1, slot.capacity - slot.free), max: 1000, value: slot.capacity },
    { name: 'closed', label: words.closeSlot, hint: words.closeSlotHint, kind: 'tick', value: slot.closed },
  ],
  run: ({ capacity, closed }) => insist('PUT', `/v1/pickup-slots/${slot.slotId}`, { capacity: Number(capacity), closed: Boolean(closed) }).then(() => reload(slots())),
});

/** @param {Slot} slot */
const row = slot => html`<li class=${slot.closed ? 'over' : ''}><b class="grow">${slotName(slot)}<small>${words.booked(slot.capacity - slot.free, slot.capacity)}</small>
    ${!slot.closed && services().value?.slotsWithoutCrew.includes(slot.slotId) ? html`<small class="hot">${words.slotWithoutCrew}</small>` : nothing}</b>
  ${slot.closed ? html`<span class="chip off">${words.closed}</span>` : nothing}${rowButton(words.edit, slotName(slot), () => slotForm(slot))}</li>`;

export const slotsSection = () => html`${heading(words.sections.slots, words.aboutSlots, addButton(words.addSlots, weeklyForm))}
  ${list(slots(), words.noSlots, row)}
  ${slots().value?.length === MOST_LISTED ? html`<p class="soft">${words.onlyFirst(MOST_LISTED)}</p>` : nothing}`;
