/// Care slots, such as a bath or a haircut, and the residents who may book them.
import { insist } from '../../shared/api.js';
import { groupFields, groupNames, tickedGroups } from '../../shared/care/groups.js';
import { words } from '../../shared/care/words.js';
import { askFor, questionPart } from '../../shared/deed.js';
import { html, icon, nothing } from '../../shared/draw.js';
import { isCareSlot } from '../../shared/features.js';
import { nameOf } from '../../shared/names.js';
import { reason, say } from '../../shared/words.js';
import { house, readThings } from '../house.js';
import { words as keeper } from '../words.js';
import { beginBooking, bookingSheet, slotsFor } from './book.js';
import { askForGroups, memberName, members } from './members.js';

const STEP = 15;
const LENGTHS = [15, 30, 45, 60, 90, 120];

const askForSlot = () => askFor({
  title: words.addSlot, button: keeper.add, done: say.saved,
  fields: [{ name: 'name', label: say.name, max: 120 }, { name: 'minutes', label: words.minutes, kind: 'choice', value: '60', options: LENGTHS.map(each => [String(each), words.long(each)]) },
    { name: 'perWeek', label: words.perWeek, kind: 'number', value: 1, min: 1, max: 1000, isOptional: true }, ...groupFields(['elderly']).map(field => ({ ...field, label: words.onlyFor(field.label) }))],
  async run(answers) {
    const minutes = Number(answers.minutes);
    const rules = { stepMinutes: STEP, minMinutes: minutes, maxMinutes: minutes, groups: tickedGroups(answers), perWeek: Number(answers.perWeek) || undefined };
    await insist('POST', `/v1/facilities/${house.id}/resources`, { kind: 'room', name: answers.name, features: ['care'], picture: 'goods/chair/sky', rules });
    await readThings();
  },
});

/** @param {import('../../types.js').Resource} slot */
function slotRow(slot) {
  const { minMinutes, perWeek, groups = [] } = slot.rules;
  const facts = slot.retired ? [keeper.isRetired] : [words.long(minMinutes), perWeek && words.aWeek(perWeek), groupNames(groups) || words.everyone];
  return html`<li class=${slot.retired ? 'over' : ''}><a class="grow" href="#/things/${slot.resourceId}"><b>${nameOf(slot)}</b><small>${facts.filter(Boolean).join(' · ')}</small></a>${icon('go', 'faint')}</li>`;
}

/** @param {import('../../types.js').FacilityMember} member */
const memberRow = member => html`<li><span class="grow"><b>${memberName(member)}</b><small class=${member.requested ? 'hot' : ''}>${member.requested ? words.asks : groupNames(member.groups)}</small></span>
  <button class=${member.requested ? 'go' : 'plain'} @click=${() => askForGroups(member)}>${member.requested ? words.decide : words.change}</button>
  ${house.isOperator || member.requested || !slotsFor(member).length ? nothing : html`<button @click=${() => beginBooking(member)}>${words.book}</button>`}</li>`;

export function carePage() {
  const { value, wrong } = members();
  const sorted = [...(value ?? [])].sort((one, other) => Number(Boolean(other.requested)) - Number(Boolean(one.requested)) || memberName(one).localeCompare(memberName(other), say.language));
  return html`<main class="narrow"><p><a class="button plain" href="#/things">${icon('back')}${keeper.tabs.things}</a></p>
    <section class="card" aria-labelledby="slots"><h2 id="slots">${words.slots}<small>${words.slotsWhy}</small></h2>
      <ul class="list">${[...house.things.values()].filter(isCareSlot).map(slotRow)}</ul><button @click=${askForSlot}>${icon('plus')}${words.addSlot}</button></section>
    <section class="card" aria-labelledby="members"><h2 id="members">${words.members}<small>${words.membersWhy}</small></h2>
      ${value ? html`<ul class="list">${sorted.map(memberRow)}</ul>` : wrong ? html`<p class="wrong" role="alert">${reason(wrong)}</p>` : html`<p class="ghost"></p>`}</section>
  </main>${bookingSheet()}${questionPart()}`;
}
