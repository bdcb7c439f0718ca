/// Care slots, such as a bath or a haircut, and the residents who may book them.
import { requestWithRetry } from '../../shared/api.js';
import { groupFields, groupNames, tickedGroups } from '../../shared/care/groups.js';
import { texts } from '../../shared/care/texts.js';
import { openFormDialog, dialogView } from '../../shared/forms.js';
import { html, icon, nothing } from '../../shared/render.js';
import { isCareSlot, isHomeService } from '../../shared/features.js';
import { nameOf } from '../../shared/names.js';
import { addDays, errorMessage, commonTexts } from '../../shared/i18n.js';
import { facilityState, refresh, today } from '../facility.js';
import { texts as keeperTexts } from '../texts.js';
import { beginBooking, bookingSheet } from '../book.js';
import { askForGroups, memberName, members } from './members.js';

const STEP = 15;
const LENGTHS = [15, 30, 45, 60, 90, 120];

/** @param {import('../../types.js').FacilityMember} member */
const slotsFor = member =>
  [...facilityState.resources.values()].filter(
    resource =>
      (isCareSlot(resource) || isHomeService(resource)) &&
      !resource.retired &&
      (!resource.rules.groups?.length || resource.rules.groups.some(group => member.groups.includes(group))),
  );

const askForSlot = () =>
  openFormDialog({
    title: texts.addSlot,
    button: keeperTexts.add,
    successText: commonTexts.saved,
    fields: [
      { name: 'name', label: commonTexts.name, max: 120 },
      {
        name: 'minutes',
        label: texts.minutes,
        kind: 'choice',
        value: '60',
        options: LENGTHS.map(each => [String(each), texts.long(each)]),
      },
      { name: 'perWeek', label: texts.perWeek, kind: 'number', value: 1, min: 1, max: 1000, isOptional: true },
      ...groupFields(['elderly']).map(field => ({ ...field, label: texts.onlyFor(field.label) })),
    ],
    async run(answers) {
      const minutes = Number(answers.minutes);
      const rules = {
        stepMinutes: STEP,
        minMinutes: minutes,
        maxMinutes: minutes,
        groups: tickedGroups(answers),
        perWeek: Number(answers.perWeek) || undefined,
      };
      await requestWithRetry('POST', `/v1/facilities/${facilityState.id}/resources`, {
        kind: 'room',
        name: answers.name,
        features: ['care'],
        rules,
      });
      await refresh();
    },
  });

/** @param {import('../../types.js').Resource} slot */
function slotRow(slot) {
  const { minMinutes, perWeek, groups = [] } = slot.rules;
  const facts = slot.retired
    ? [keeperTexts.isRetired]
    : [texts.long(minMinutes), perWeek && texts.aWeek(perWeek), groupNames(groups) || texts.everyone];
  return html`<li class=${slot.retired ? 'over' : ''}>
    <a class="grow" href="#/things/${slot.resourceId}"
      ><b>${nameOf(slot)}</b><small>${facts.filter(Boolean).join(' · ')}</small></a
    >${icon('go', 'faint')}
  </li>`;
}

/** @param {import('../../types.js').FacilityMember} member */
const memberRow = member =>
  html`<li>
    <span class="grow"
      ><b>${memberName(member)}</b
      ><small class=${member.requested ? 'hot' : ''}
        >${member.requested ? texts.asks : groupNames(member.groups)}</small
      ></span
    >
    <button class=${member.requested ? 'go' : 'plain'} @click=${() => askForGroups(member)}>
      ${member.requested ? texts.decide : texts.change}
    </button>
    ${
      facilityState.isOperator || member.requested || !slotsFor(member).length
        ? nothing
        : html`<button
            @click=${() => beginBooking({ residents: [member], resources: slotsFor(member), day: addDays(today(), 1) })}
          >
            ${texts.book}
          </button>`
    }
  </li>`;

export function carePage() {
  const { value, error } = members();
  const sorted = [...(value ?? [])].sort(
    (one, other) =>
      Number(Boolean(other.requested)) - Number(Boolean(one.requested)) ||
      memberName(one).localeCompare(memberName(other), commonTexts.language),
  );
  return html`<main class="narrow">
      <p><a class="button plain" href="#/things">${icon('back')}${keeperTexts.tabs.things}</a></p>
      <section class="card" aria-labelledby="slots">
        <h2 id="slots">${texts.slots}<small>${texts.slotsWhy}</small></h2>
        <ul class="list">
          ${[...facilityState.resources.values()].filter(isCareSlot).map(slotRow)}
        </ul>
        <button @click=${askForSlot}>${icon('plus')}${texts.addSlot}</button>
      </section>
      <section class="card" aria-labelledby="members">
        <h2 id="members">${texts.members}<small>${texts.membersWhy}</small></h2>
        ${
          value
            ? html`<ul class="list">
                ${sorted.map(memberRow)}
              </ul>`
            : error
              ? html`<p class="wrong" role="alert">${errorMessage(error)}</p>`
              : html`<p class="ghost"></p>`
        }
      </section>
    </main>
    ${bookingSheet()}${dialogView()}`;
}
