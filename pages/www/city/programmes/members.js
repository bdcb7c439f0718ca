/// The members of a programme: the list, one member, and their cards.
import { go, link, view } from '../../shared/address.js';
import { insist } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { askFor } from '../../shared/deed.js';
import { html, icon, live, nothing, repeat } from '../../shared/draw.js';
import { money, say } from '../../shared/words.js';
import { waiting } from '../parts.js';
import { cardsPart, printedCard } from './cards.js';
import { importButton, importPart } from './import.js';
import { membersOf } from './sources.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Programme} Programme */
/** @typedef {import('../../types.js').ProgrammeMember} Member */

const ROWS = 100;

/** @param {Programme} programme @param {Member} [member] */
function memberForm({ programmeId }, member) {
  askFor({
    title: member?.name ?? words.addMember, button: say.save, done: say.saved,
    fields: [
      { name: 'name', label: words.memberName, value: member?.name, max: 100 },
      { name: 'subsidy', label: words.subsidy, kind: 'money', value: member?.subsidy.amount, isOptional: true },
      { name: 'reference', label: words.reference, value: member?.reference, max: 64, isOptional: true },
      { name: 'phone', label: words.phone, hint: words.phoneMeans, kind: 'tel', value: member?.phone, isOptional: true },
      { name: 'household', label: words.household, hint: words.householdMeans, value: member?.household, max: 100, isOptional: true },
      { name: 'first', label: words.first, hint: words.firstMeans, kind: 'tick', value: member?.first }],
    run: async ({ name, subsidy, reference, phone, household, first }) => {
      const body = { name, subsidy: { amount: Number(subsidy || 0), currency: city.currency }, reference: reference || undefined, phone: phone || undefined, household: household || undefined, first: Boolean(first) };
      const saved = await (member ? insist('PUT', `/v1/programmes/${programmeId}/members/${member.residentId}`, body) : insist('POST', `/v1/programmes/${programmeId}/members`, body));
      await membersOf(programmeId).look();
      go(link({ member: saved.residentId }), Boolean(member));
    },
  });
}

/** @param {Member} member */
const details = member => [member.reference, member.household, member.subsidy.amount && money(member.subsidy), member.first && words.first].filter(Boolean).join(' · ');

/** @param {Member} member */
const state = member => html`<span class="chip ${member.removedAt ? 'off' : ''}">${member.removedAt ? words.removed : member.hasAccount ? words.hasAccount : words.cardOnly}</span>`;

/** A member without an account cannot request an export or erasure, so the operator does. @param {Programme} programme @param {Member} member */
function memberPart(programme, member) {
  const { programmeId } = programme;
  const { residentId } = member;
  /** @param {string} label @param {string} consequence @param {() => Promise<unknown>} run @param {string} [done] */
  const confirmed = (label, consequence, run, done = say.saved) => html`<button @click=${() => askFor({
    title: words.actionOn(label, member.name), text: () => html`<p>${consequence}</p>`, button: label, isHot: true, done, run: () => run().then(() => membersOf(programmeId).look()),
  })}>${label}</button>`;
  return html`<section class="card"><div class="row"><a class="button plain square" href=${link({ member: '' })} aria-label=${words.sections.members}>${icon('back')}</a><h3 class="grow">${member.name}<small>${details(member)}</small></h3>${state(member)}</div>
    ${member.card ? printedCard(programme, member) : nothing}
    <div class="pair"><button @click=${() => memberForm(programme, member)}>${member.removedAt ? words.addAgain : words.edit}</button>
      ${member.removedAt ? nothing : html`<a class="button" href=${link({ print: 'cards' })}>${words.printCards(1)}</a>
        ${confirmed(words.replaceCard, words.replaceMeans, () => insist('POST', `/v1/programmes/${programmeId}/members/${residentId}/card`))}
        ${confirmed(words.remove, words.removeMeans, () => insist('DELETE', `/v1/programmes/${programmeId}/members/${residentId}`))}`}
      ${member.hasAccount ? nothing : html`<a class="button" href="/v1/residents/${residentId}/export" download>${words.exportData}</a>
        ${confirmed(words.erase, words.eraseMeans, () => insist('POST', '/v1/erasures', { residentId }), words.erasing)}`}</div></section>`;
}

const names = new Intl.Collator(say.language, { numeric: true });

/** Current members first, by name. @param {Member[]} members @param {string} search */
const matching = (members, search) => members.filter(({ name, reference, household, card }) => [name, reference, household, card].join(' ').toLowerCase().includes(search.trim().toLowerCase()))
  .sort((one, other) => Number(!one.card) - Number(!other.card) || names.compare(one.name, other.name));

/** @param {Programme} programme */
export function membersSection(programme) {
  const source = membersOf(programme.programmeId);
  if (!source.value) return waiting(source);
  const { member: residentId, search = '', print } = view();
  const open = source.value.find(each => each.residentId === residentId);
  const found = open ? [open] : matching(source.value, search);
  const current = found.filter(each => each.card);
  if (print) return cardsPart(programme, current);
  if (open) return memberPart(programme, open);
  return html`<div class="row wrap"><button @click=${() => memberForm(programme)}>${icon('plus')}${words.addMember}</button>${importButton(programme)}
      ${current.length ? html`<a class="button" href=${link({ print: 'cards' })}>${icon('card')}${words.printCards(current.length)}</a>` : nothing}</div>
    ${importPart()}
    <label class="find">${icon('search')}<input type="search" aria-label=${words.findMember} placeholder=${words.findMember} .value=${live(search)} @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => go(link({ search: event.target.value }), true)}></label>
    ${found.length ? html`<ul class="card list" aria-label=${words.members(current.length)}>${repeat(found.slice(0, ROWS), each => each.residentId, each => html`
      <li><span class="grow"><a href=${link({ member: each.residentId })}>${each.name}</a><small>${details(each)}</small></span>${state(each)}</li>`)}</ul>` : html`<div class="card empty">${icon('people')}<p><b>${words.noMembers}</b></p><p class="soft">${words.columns}</p></div>`}
    ${found.length > ROWS ? html`<p class="soft">${words.more(found.length - ROWS)}</p>` : nothing}`;
}
