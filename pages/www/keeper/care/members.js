/// The facility's members and membership requests.
import { all, insist } from '../../shared/api.js';
import { groupFields, tickedGroups } from '../../shared/care/groups.js';
import { words } from '../../shared/care/words.js';
import { askFor } from '../../shared/deed.js';
import { html, icon, nothing } from '../../shared/draw.js';
import { fresh } from '../../shared/fresh.js';
import { say } from '../../shared/words.js';
import { house } from '../house.js';
import { words as keeper } from '../words.js';

/** @typedef {import('../../types.js').FacilityMember} Member */

/** @type {() => import('../../shared/fresh.js').Fresh<Member[]>} */
export const members = fresh(() => all(`/v1/facilities/${house.id}/members`), 30);

/** A member whom an API client added has no name. @param {Member} member */
export const memberName = member => member.name ?? `${keeper.resident} ${member.residentId.slice(-4)}`;

/** @param {Member} member */
export const askForGroups = member => askFor({
  title: memberName(member), text: () => html`<p class="soft">${words.groupsMean}</p>`, button: say.save, done: say.saved,
  fields: groupFields(member.groups, [...house.things.values()].flatMap(thing => thing.rules.groups ?? [])),
  async run(answers) {
    await insist('PUT', `/v1/facilities/${house.id}/members/${member.residentId}`, { groups: tickedGroups(answers) });
    await members().look();
  },
});

/** The way from the day's list to the members. */
export function membersLink() {
  const requests = members().value?.filter(member => member.requested).length;
  return html`<a class="card row" href="#/care">${icon('people')}<b class="grow">${words.bookSlot}</b>${requests ? html`<span class="chip hot">${words.requests(requests)}</span>` : nothing}${icon('go', 'faint')}</a>`;
}
